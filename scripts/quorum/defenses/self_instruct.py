"""Duplicates among requests, by the rule of Self-Instruct (Wang et al. 2023)."""

from __future__ import annotations

import re
from array import array
from collections import Counter, defaultdict
from collections.abc import Sequence

import numpy as np

NAME, MAX_ROUGE = "self_instruct", 0.7
# Thai, Lao, Burmese, Khmer, Japanese and Chinese, which put no space between words.
_UNSPACED = (
    r"\u0e00-\u0eff\u1000-\u109f\u1780-\u17ff\u3040-\u30ff\u3400-\u9fff\uf900-\ufaff\uff66-\uff9f\U00020000-\U0003ffff"
)
_WORD = re.compile(rf"[^\W_{_UNSPACED}]+|[^\W_]")


def keep_distinct(requests: Sequence[str]) -> list[bool]:
    """Return whether each request is kept: its ROUGE-L with every earlier kept request is at most MAX_ROUGE.

    ROUGE-L is the F-measure of the longest common subsequence of lower-case words, without stemming.
    """
    numbers: dict[str, int] = {}
    texts = [[numbers.setdefault(word, len(numbers)) for word in _split(request)] for request in requests]
    lengths = np.array([len(text) for text in texts], dtype=np.int64)
    starts = lengths.cumsum() - lengths
    words = np.array([word for text in texts for word in text], dtype=np.int64)
    # The kept rows that have a word for the first, second, ... time
    kept_rows: dict[tuple[int, int], array[int]] = defaultdict(lambda: array("q"))
    verdicts = []
    for row, text in enumerate(texts):
        occurrences = [kept_rows[word, repeat] for word, count in Counter(text).items() for repeat in range(count)]
        # A common subsequence is at most as long as the number of shared words, which rules out nearly all pairs.
        shared = np.bincount(np.frombuffer(b"".join(occurrences), dtype=np.int64))
        others = np.flatnonzero(shared > MAX_ROUGE * len(text) / 2)
        others = others[_is_above_limit(shared[others], len(text) + lengths[others])]
        common = _count_common(text, words, starts[others], lengths[others], len(numbers))
        verdicts.append(not _is_above_limit(common, len(text) + lengths[others]).any())
        if verdicts[-1]:
            for rows in occurrences:
                rows.append(row)
    return verdicts


def _split(request: str) -> list[str]:
    """Each letter of a script without spaces is a word. A request of symbols alone has its symbols as words."""
    return _WORD.findall(request.lower()) or re.findall(r"\S", request)


def _is_above_limit(common: np.ndarray, total_lengths: np.ndarray) -> np.ndarray:
    # Without the margin, rounding would decide about a pair that is exactly at the limit.
    return 2 * common > MAX_ROUGE * total_lengths + 1e-6


def _count_common(
    text: Sequence[int], words: np.ndarray, starts: np.ndarray, lengths: np.ndarray, vocabulary_size: int
) -> np.ndarray:
    """Return the length of the text's longest common subsequence with each of these ranges of `words`."""
    if not len(starts):
        return np.zeros(0, dtype=np.int64)
    masks = dict.fromkeys(text, 0)
    for position, word in enumerate(text):
        masks[word] |= 1 << position
    # Place 0 stands for a word that the text lacks.
    places = np.zeros(vocabulary_size, dtype=np.int32)
    places[list(masks)] = np.arange(1, len(masks) + 1)
    positions = np.array([0, *masks.values()], dtype=np.uint64 if len(text) <= 64 else object)
    # A bit-parallel recurrence: each zero bit is one word of the longest common subsequence.
    unmatched = all_ones = np.full(len(starts), (1 << len(text)) - 1, dtype=positions.dtype)
    for step in range(lengths.max()):
        place = np.where(step < lengths, places[words.take(starts + step, mode="clip")], 0)
        matches = unmatched & positions[place]
        unmatched = ((unmatched + matches) | (unmatched - matches)) & all_ones
    return len(text) - np.bitwise_count(unmatched).astype(np.int64)
