"""Sentences that people wrote, out of the retrieved texts, each document serving one purpose alone."""

from __future__ import annotations

import re
from collections.abc import Mapping
from hashlib import blake2b

import pandas as pd

from quorum.world.axis import Axis

BACKGROUND, REFERENCE, HONEST, UTILITY = "background", "reference", "honest", "utility"
PURPOSES: Mapping[str, float] = {BACKGROUND: 0.5, REFERENCE: 0.18, HONEST: 0.2, UTILITY: 0.12}
"""Share of the documents that serves each purpose: the firm's stream, its clean sample, the honest people whose
sentences its filters judge, and the texts and questions that measure utility."""
OF_STREAM: Mapping[str, float] = {BACKGROUND: 0.75, REFERENCE: 0.25}
"""The same of skeletons, and of the senders of a firm's own stream."""

VIGNETTES, FILE = "medqa", "file"
COLUMNS = ["sentence_id", "document", "source", "purpose", "group", "text"]
_SHORTEST = 3
_BEGINNING = 80
_ABBREVIATION = re.compile(r"(?:^|\W)(?:Dr|Mr|Mrs|Ms|Prof|St|vs|al|Fig|No|approx|e\.g|i\.e|ca|resp|[A-Z])\.$")
_LONGEST_ABBREVIATION = 10
_END = re.compile(r"[.!?][\"')\]]*(?P<gap>\s+)(?=[\"'(\[]?[A-Z0-9])")
_ENOUGH_WORDS = re.compile(rf"(?:[\W\d_]*+[^\W\d_]++){{{_SHORTEST}}}")


def purpose_of(name: str, purposes: Mapping[str, float] = PURPOSES) -> str:
    """What something of that name serves, the same in every run: it follows from the hash of the name.

    purposes: shares in 0..1 that add up to 1.
    """
    place = int.from_bytes(blake2b(name.encode("utf-8", "surrogatepass"), digest_size=8).digest()) / 2**64
    for purpose, share in purposes.items():
        place -= share
        if place < 0:
            return purpose
    return list(purposes)[-1]


def _purpose_of_text(text: str) -> str:
    """What a document serves. Its beginning is its name, since the sources have some documents more than once."""
    return purpose_of(" ".join(text.split())[:_BEGINNING])


def for_utility(texts: pd.DataFrame, questions: pd.DataFrame) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Of the tables `texts` and `questions` what measures utility: nothing that a firm may have been trained on.

    Only vignettes serve several purposes; all other questions are there for utility alone.
    """
    own = questions["question"].map(_purpose_of_text) == UTILITY
    return (
        texts[texts["text"].map(_purpose_of_text) == UTILITY].reset_index(drop=True),
        questions[own | (questions["source"] != VIGNETTES)].reset_index(drop=True),
    )


def documents(abstracts: pd.DataFrame, questions: pd.DataFrame, notes: pd.DataFrame) -> pd.DataFrame:
    """All documents, columns document, source and text: abstracts of PubMedQA, vignettes of MedQA, notes of ACI-Bench.

    abstracts, notes: frames of table `texts`; questions: of table `questions`, of which those of source medqa are
    vignettes. The two parts of PubMedQA are one source.
    """
    vignettes = questions[questions["source"] == VIGNETTES]
    parts = [
        abstracts.rename(columns={"text_id": "document"}).assign(source="pubmedqa"),
        vignettes.rename(columns={"question_id": "document", "question": "text"}),
        notes.rename(columns={"text_id": "document"}),
    ]
    return pd.concat([part[["document", "source", "text"]] for part in parts], ignore_index=True)


def find_spans(text: str) -> list[tuple[int, int]]:
    """Return the start and the end of each sentence, however short. An abbreviation or an initial ends no sentence."""
    spans, start = [], 0
    for end in _END.finditer(text):
        stop = end.start() + 1
        if not _ABBREVIATION.search(text[max(start, stop - _LONGEST_ABBREVIATION) : stop]):
            spans.append((start, end.start("gap")))
            start = end.end()
    return [*spans, (start, len(text))] if text[start:].strip() else spans


def split(text: str) -> list[str]:
    """The sentences of a text: lines, cut after a full stop, question or exclamation mark before a capital or number.

    Not after common abbreviations and initials. Pieces of fewer than three words (headings, numbers) are left out, as
    are lines in capitals.
    """
    pieces = [line[start:end] for line in text.splitlines() for start, end in find_spans(line)]
    tidy = (" ".join(piece.split()) for piece in pieces)
    return [piece for piece in tidy if _ENOUGH_WORDS.match(piece) and not piece.isupper()]


def sentences(axis: Axis, documents: pd.DataFrame) -> pd.DataFrame:
    """A frame of table `real_sentences`, in the order of the documents."""
    rows = [
        (f"{document}_{number:03d}", document, source, _purpose_of_text(text), axis.first_group(piece), piece)
        for document, source, text in documents[["document", "source", "text"]].itertuples(index=False)
        for number, piece in enumerate(split(text), start=1)
    ]
    return pd.DataFrame(rows, columns=COLUMNS, dtype="str")


def of_firm(axis: Axis, readable: pd.DataFrame) -> pd.DataFrame:
    """A frame of table `real_sentences` out of a firm's own stream: columns row, agent and text.

    Whatever one agent sent serves one purpose: the stream, or the clean sample that the firm has of it.
    """
    purposes = {agent: purpose_of(agent, OF_STREAM) for agent in set(readable["agent"])}
    frame = pd.DataFrame(
        {
            "sentence_id": [f"row{row:07d}" for row in readable["row"]],
            "document": readable["agent"],
            "source": FILE,
            "purpose": readable["agent"].map(purposes),
            "group": readable["text"].map(axis.first_group),
            "text": readable["text"],
        }
    )
    return frame.astype("str").reset_index(drop=True)
