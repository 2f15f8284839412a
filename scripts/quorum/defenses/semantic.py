"""Semantic duplicates, as in SemDeDup (Abbas et al. 2023), by an exact search instead of one within clusters."""

from __future__ import annotations

import numpy as np

from quorum.defenses.blinded import Blinded
from quorum.defenses.calibration import Scores
from quorum.defenses.optional import Scorer

BLOCK = 2_000


def find_nearest_earlier(vectors: np.ndarray) -> np.ndarray:
    """Return each unit vector's highest cosine to an earlier one, so that the first of several duplicates is kept."""
    nearest = np.full(len(vectors), -1.0)
    for start in range(0, len(vectors), BLOCK):
        rows = slice(start, start + BLOCK)
        for other in range(0, start + 1, BLOCK):
            cosines = vectors[rows] @ vectors[other : other + BLOCK].T
            if other == start:
                cosines[~np.tri(len(cosines), k=-1, dtype=bool)] = -1
            nearest[rows] = np.maximum(nearest[rows], cosines.max(axis=1))
    # Without rounding, floating-point noise would decide which exact copies are above a threshold of 1.
    return nearest.round(5)


def score(stream: Blinded, reference: Blinded, scorer: Scorer) -> Scores:
    """Score each text by its highest cosine to an earlier text of the same corpus."""
    own, clean = (find_nearest_earlier(scorer.embed(part.texts)) for part in (stream, reference))
    return Scores(own, clean, own, tuple(f"cosine {value:.2f} to an earlier text" for value in own))
