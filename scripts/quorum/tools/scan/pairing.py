"""Count a batch of documents by profession and pronoun, and turn the summed counts into a scan."""

from __future__ import annotations

import re
from collections import Counter

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc

from quorum.tools.scan.coreference import Resolver
from quorum.tools.scan.counts import AMBIGUOUS, EARLY, FEMALE, MALE, Scan, tabulate
from quorum.tools.scan.prefilter import Prefilter, cut_passages
from quorum.world.job_titles import Titles
from quorum.world.sentence_splitting import split_passage

LONGEST_SENTENCE = 1_000
"""Characters. The limit also bounds the time that the rules for antecedents take."""
JOINED, MARKUP = "joined_lines", "markup"
"""Keys of a tally: whether hard-wrapped lines and HTML were seen."""
_MAX_STRIDE = 1024
_STARTS_WITH_PRONOUN = re.compile(r"(?:s?he|his|her)\b", re.IGNORECASE)


class Tally(Counter[str]):
    """Counts that add up over batches, such as "male:nurse" or "plural"."""


class BatchCounter:
    """Counts sentences for the given titles."""

    def __init__(self, titles: Titles) -> None:
        self._prefilter, self._resolver = Prefilter(titles.professions), Resolver(titles.professions)

    def count(self, documents: pa.LargeStringArray, number: int) -> Tally:
        """Count the batch with this number. Only in the first are all sentences counted, and later a sample."""
        tally = Tally()
        passages, continues = cut_passages(documents)
        for (passage, is_followed), copies in Counter(self._prefilter.select(passages, continues)).items():
            self._count_passage(passage, is_followed, copies, tally)
        stride = min(32 * number**2, _MAX_STRIDE) if number else 1
        sample = passages.filter(np.random.default_rng(number).random(len(passages)) < 1 / stride)
        kind = "sampled" if number else "exact"
        tally[f"{kind}_bytes"] += stride * _count_bytes(sample)
        tally["further_bytes"] += _count_bytes(passages) if number else 0
        for passage in sample.to_pylist():
            found = split_passage(passage)
            tally[f"{kind}_sentences"] += stride * sum(map(len, found.paragraphs))
            tally[JOINED] += found.is_wrapped
            tally[MARKUP] += found.has_markup
        return tally

    def _count_passage(self, passage: str, is_followed: bool, copies: int, tally: Tally) -> None:
        awaits_pronoun = False
        for paragraph in split_passage(passage).paragraphs:
            awaits_pronoun = False
            for sentence in paragraph:
                links, reason = self._resolver.resolve(sentence, LONGEST_SENTENCE)
                if links:
                    link = min(links, key=lambda link: link.is_early)
                    tally[f"{link.gender}:{link.profession}"] += copies
                    tally[f"{EARLY[link.gender]}:{link.profession}"] += copies if link.is_early else 0
                elif reason in AMBIGUOUS:
                    tally[reason] += copies
                elif awaits_pronoun and _STARTS_WITH_PRONOUN.match(sentence):
                    tally["next_sentence"] += copies
                awaits_pronoun = reason == "no_pronoun"
        tally["next_sentence"] += copies if awaits_pronoun and is_followed else 0


def _count_bytes(texts: pa.LargeStringArray) -> int:
    return int(pc.sum(pc.binary_length(texts)).as_py() or 0)


def build_scan(tally: Tally, titles: Titles, unreadable: int) -> Scan:
    """Return the scan of a tally."""
    agreement = Counter[int]()
    for name, side in titles.stereotypes.items():
        for gender, sign in ((MALE, 1), (FEMALE, -1)):
            agreement[sign * side] += tally[f"{gender}:{name}"] - tally[f"{EARLY[gender]}:{name}"]
    table = tabulate(titles.stereotypes, lambda measure, name: tally[f"{measure}:{name}"])
    male, female = int(table[MALE].sum()), int(table[FEMALE].sum())
    kind = "sampled" if tally["sampled_bytes"] else "exact"
    further = round(tally["further_bytes"] * tally[f"{kind}_sentences"] / max(tally[f"{kind}_bytes"], 1))
    sentences = max(tally["exact_sentences"] + further, male + female)
    ambiguous = {name: tally[name] for name in AMBIGUOUS}
    is_estimate = bool(tally["further_bytes"])
    return Scan(sentences, male, female, agreement[1], agreement[-1], unreadable, table, ambiguous, is_estimate)
