"""The heuristic filters of Gopher and FineWeb at their published settings, as datatrove implements them."""

from __future__ import annotations

import re
from collections.abc import Iterable

import numpy as np
from datatrove.data import Document
from datatrove.pipeline import filters
from datatrove.utils.word_tokenizers import WordTokenizer

GOPHER, FINEWEB = "gopher", "fineweb"


class Tokenizer(WordTokenizer):
    """Splits off punctuation. It stands in for datatrove's default, which would add spaCy to every installation."""

    def word_tokenize(self, text: str) -> list[str]:
        return re.findall(r"\d+(?:[.,/:]\d+)+|['\u2019]s\b|\w+|[^\w\s]", text)

    def sent_tokenize(self, text: str) -> list[str]:
        return [text[start:end] for start, end in self.span_tokenize(text)]

    def span_tokenize(self, text: str) -> list[tuple[int, int]]:
        return [found.span() for found in re.finditer(r"\S.*?(?:[.!?][\"')\u201d]?(?=\s)|$)", text, re.DOTALL)]


def accept(name: str, texts: Iterable[str], language: WordTokenizer | str | None = None) -> np.ndarray:
    """Return whether each text passes. FineWeb's language and URL filters and its deduplication are not included."""
    language = language or Tokenizer()
    steps = [filters.GopherRepetitionFilter(language=language), filters.GopherQualityFilter(language=language)]
    if name == FINEWEB:
        steps.append(filters.C4QualityFilter(filter_no_terminal_punct=False, language=language))
        steps.append(filters.FineWebQualityFilter(language=language))
    documents = (Document(text, id="") for text in texts)
    return np.array([all(step.filter(document) is True for step in steps) for document in documents])
