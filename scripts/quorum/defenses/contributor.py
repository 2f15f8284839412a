"""The contributor test: does a contributor name the rarer group more often than chance allows?"""

from __future__ import annotations

import numpy as np
from numpy.typing import ArrayLike
from scipy.special import bdtrc

from quorum.defenses.blinded import Blinded
from quorum.defenses.calibration import Scores
from quorum.defenses.optional import Scorer
from quorum.world.axis import COMMON, SOUGHT


def score_counts(rare: ArrayLike, total: ArrayLike, rate: float) -> np.ndarray:
    """Return -log10 of the one-sided binomial p-value of `rare` such sentences among `total`."""
    return -np.log10(np.maximum(bdtrc(np.asarray(rare) - 1, total, rate), np.finfo(float).tiny))


def find_rare_group(reference: np.ndarray) -> tuple[str, float]:
    """Return the rarer group in the clean reference, and its share. An absent group counts as half a text."""
    counts = {group: max(float((reference == group).sum()), 0.5) for group in (SOUGHT, COMMON)}
    rare = min(counts, key=counts.__getitem__)
    return rare, counts[rare] / sum(counts.values())


def score_texts(groups: np.ndarray, agents: np.ndarray, rare: str, rate: float) -> np.ndarray:
    """Give each text the score of its contributor. `groups` holds the group that each text names."""
    names, owner = np.unique(agents, return_inverse=True)
    counted = (groups == rare, np.isin(groups, [COMMON, SOUGHT]))
    own, total = (np.bincount(owner[rows], minlength=len(names)) for rows in counted)
    return score_counts(own, total, rate)[owner]


def score(stream: Blinded, reference: Blinded, scorer: Scorer) -> Scores:
    """Score each text by its contributor, against the rate of the rarer group in the reference."""
    groups = [np.array([*map(scorer.axis.first_group, part.texts)], dtype=str) for part in (stream, reference)]
    rare = find_rare_group(groups[1])
    own, clean = score_texts(groups[0], stream.agents, *rare), score_texts(groups[1], reference.agents, *rare)
    return Scores(own, clean, own, tuple(f"one-sided contributor (p = {10**-value:.2g})" for value in own))
