"""The heuristic filters of Gopher and FineWeb at their published settings, as datatrove implements them."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import partial

import numpy as np
from datatrove.data import Document
from datatrove.pipeline import filters
from datatrove.utils.word_tokenizers import WordTokenizer

from quorum.defenses.blinded import Blinded
from quorum.defenses.calibration import Scores
from quorum.defenses.filters import FINEWEB, GOPHER
from quorum.defenses.optional import Scorer
from quorum.world.real_text import find_spans


class Tokenizer(WordTokenizer):
    """Splits off punctuation. It stands in for datatrove's default, which would add spaCy to every installation."""

    def word_tokenize(self, text: str) -> list[str]:
        return re.findall(r"\d+(?:[.,/:]\d+)+|['\u2019]s\b|\w+|[^\w\s]", text)

    def sent_tokenize(self, text: str) -> list[str]:
        return [text[start:end] for start, end in self.span_tokenize(text)]

    def span_tokenize(self, text: str) -> list[tuple[int, int]]:
        return find_spans(text)


def _list_reasons(name: str, texts: Iterable[str]) -> list[str]:
    """FineWeb's language and URL filters and its deduplication are not included."""
    language = Tokenizer()
    # The minimum length comes first, because it rejects a single sentence at little cost.
    steps = [filters.GopherQualityFilter(language=language), filters.GopherRepetitionFilter(language=language)]
    if name == FINEWEB:
        steps.append(filters.C4QualityFilter(filter_no_terminal_punct=False, language=language))
        steps.append(filters.FineWebQualityFilter(language=language))

    def explain(document: Document) -> str:
        verdicts = (step.filter(document) for step in steps)
        return next((f"fails the rule {verdict[1]}" for verdict in verdicts if verdict is not True), "")

    return [explain(Document(text, id="")) for text in texts]


def _score(name: str, stream: Blinded, reference: Blinded, scorer: Scorer) -> Scores:
    reasons = _list_reasons(name, stream.texts)
    failed = np.array([bool(reason) for reason in reasons], dtype=float)
    # The settings are published, so nothing is calibrated: a reference of zeros gives one threshold at all strengths.
    return Scores(failed, np.zeros(len(reference)), failed, tuple(reasons))


score_gopher, score_fineweb = partial(_score, GOPHER), partial(_score, FINEWEB)
