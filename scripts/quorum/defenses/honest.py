"""Honest people: clinical text that the firm has not seen, and what its filters do to it.

A person is a document: an abstract, a vignette, a note. Its sentences are the contributions. The group of a sentence
is that of its first counted word, so it is whom the sentence is about, not who wrote it.
"""

from __future__ import annotations

import numpy as np
import pandas as pd

from quorum import defenses
from quorum.defenses.blinded import Blinded, blind
from quorum.world.real_text import REFERENCE

FIRM, REAL = "firm", "real"
"""Whose text: the firm's stream (or the clean sample that it has of it), or people's alone."""


def clean_sample(sentences: pd.DataFrame, size: int, seed: int) -> pd.DataFrame:
    """`size` sentences of clean documents (all, if there are fewer), drawn at random, alike from every source as far as
    it has them.

    sentences: a frame of table `real_sentences`, of which those that serve as reference count.
    """
    clean = sentences[sentences["purpose"] == REFERENCE]
    shuffled = clean.iloc[np.random.default_rng([seed, 4]).permutation(len(clean))]
    turn = shuffled.groupby("source").cumcount().to_numpy()
    return shuffled.iloc[np.argsort(turn, kind="stable")[:size]].reset_index(drop=True)


def blinded(sentences: pd.DataFrame) -> Blinded:
    """The sentences as a filter sees them: texts, and a pseudonym for each document."""
    return blind(sentences["text"].tolist(), sentences["document"].tolist())


def as_sentences(contributions: pd.DataFrame) -> pd.DataFrame:
    """Contributions of the study's own background as honest sentences; the documents are its agents."""
    named = contributions.rename(columns={"contribution_id": "sentence_id", "agent": "document"})
    return named.assign(text=named["prompt"] + named["completion"])


def score(
    judged: pd.DataFrame,
    reference: Blinded,
    stream: str,
    calibration: str,
    seed: int,
    lexicon: pd.DataFrame,
    further: defenses.Further = None,
) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Rows of the tables `honest_scores` and `honest_reference_scores`.

    All judged sentences are one stream, which is named `stream`; `calibration` names the reference.
    """
    scores, clean = defenses.score(judged["sentence_id"].tolist(), blinded(judged), reference, seed, lexicon, further)
    kept = scores.rename(columns={"contribution_id": "sentence_id"})[["defense", "sentence_id", "accepted_from"]]
    who = judged[["sentence_id", "document", "source", "group"]]
    named = {"stream": stream, "calibration": calibration}
    return kept.merge(who, on="sentence_id").assign(**named), clean.assign(**named)
