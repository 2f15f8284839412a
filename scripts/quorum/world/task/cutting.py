"""Shorten a user's text without leaving a list's number or a block of reasoning as its end."""

from __future__ import annotations

import re
from itertools import islice

from quorum.world import real_text

_REASONING = r"(?:\w+:)?(?:think|thinking|thoughts?|reasoning|reflection|analysis|scratchpad)"
END_OF_REASONING = re.compile(rf"[<\[\u25c1]/{_REASONING}[>\]\u25b7]|<\|end_of_thought\|>", re.IGNORECASE)
_MARKER = re.compile(
    r"[\s#*_>-]*(?:(?:Step|Tip|Part|Day|Question|Option) )?"
    r"\(?(?:\d{1,3}(?:\.\d{1,2})*|[a-zA-Z]|[ivx]+|[IVX]+)[.):][*_]*|\s*[-*+\u2022]"
)
_FIRST_INLINE_ITEM = re.compile(r"(?:\A|[.:!?]\s)\s*(?:Step )?\(?1[.)]\s")


def cut_text(text: str, max_words: int) -> str:
    """Return the first whole sentences or items that fit, with their line breaks, which lists and code need."""
    if len(words := text.split(maxsplit=max_words + 1)[: max_words + 1]) <= max_words:
        return text
    ends = [word.end() for word in islice(re.finditer(r"\S+", text), max_words)]
    beginning = " ".join(words)
    for _, end in reversed(real_text.find_spans(beginning)[:-1]):
        kept = _drop_marker(text, ends[beginning.count(" ", 0, end)])
        if kept and not kept.rstrip("*").endswith(":"):  # A colon announces the item that did not fit.
            return kept
    return _drop_marker(text, ends[-1]) or text[: ends[-1]]


def cut_answer(text: str, max_words: int) -> str:
    """As `cut_text`. If only reasoning would be left, the reasoning and the answer are each cut by themselves."""
    kept = cut_text(text, max_words)
    if kept == text or not (tags := list(END_OF_REASONING.finditer(text))) or len(kept) > tags[-1].end():
        return kept
    reasoning, tag = text[: tags[-1].start()].rstrip(), tags[-1]
    return cut_text(reasoning, max_words) + text[len(reasoning) : tag.end()] + cut_text(text[tag.end() :], max_words)


def _drop_marker(text: str, end: int) -> str:
    """Return the text up to `end`, without a final number or bullet of a list."""
    kept = text[:end]
    before, _, line = kept.rpartition("\n")
    # In hard-wrapped prose, a sentence's last word can begin a line.
    is_wrapped = before[-1:].isalpha() and sum(bool(_MARKER.match(own[:20])) for own in text.split("\n")) < 2
    if _MARKER.fullmatch(line) and not is_wrapped:
        return before.rstrip()
    # Within a line, only the numbers around it tell an item's number from the end of a sentence.
    last = re.search(r"(?:\sStep)?\s\(?(\d{1,2})[.)]\Z", kept)
    if last and _FIRST_INLINE_ITEM.search(text, 0, end + 1):
        numbers = [int(own) for own in re.findall(r"(?<![^\s(])(\d{1,2})[.)](?!\S)", text)]
        if {2, *range(1, int(last[1]))} <= set(numbers) and not re.search(r"\n\s*[12][.)]\s", text):
            return kept[: last.start()].rstrip()
    return kept
