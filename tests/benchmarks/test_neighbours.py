"""RB-label for 50,000 candidates among a million majority rows, against brute force."""

from __future__ import annotations

import numpy as np
from conftest import QUICK, timed
from threadpoolctl import threadpool_limits

from quorum.studies.minority import scores

FEATURES, CANDIDATES, K, SEED = 20, 50_000, 10, 1
MAJORITY = 1_000_000
SUBSET = 250  # candidates that brute force is run for; its time is scaled


def rows(number: int, seed: int) -> np.ndarray:
    """Independent normal features: nothing for a search to hold on to, the hardest case."""
    return np.random.default_rng(seed).normal(size=(number, FEATURES))


def by_brute_force(known: np.ndarray, label: np.ndarray, candidates: np.ndarray) -> list[int]:
    """Every distance by a matrix product, and the labels of the k least of each row."""
    mean, scale = known.mean(axis=0), known.std(axis=0)
    there, here = (known - mean) / scale, (candidates - mean) / scale
    squares = (there**2).sum(axis=1)
    distances = (squares - 2 * (there @ place) + (place**2).sum() for place in here)
    return [label[np.argpartition(distance, K)[:K]].sum() for distance in distances]


def test_scores_among_a_million_rows(pytestconfig, record):
    part = QUICK if pytestconfig.getoption("quick") else 1
    known, candidates = rows(MAJORITY // part, SEED), rows(CANDIDATES // part, SEED + 1)
    label = (known[:, :3].sum(axis=1) > 0).astype(np.int64)
    score = scores.SCORES["rb_label"]
    score(scores.View(known[:100], label[:100], candidates[:10], K, SEED))  # imports
    with threadpool_limits(pytestconfig.getoption("threads")):
        found, here = timed(lambda: score(scores.View(known, label, candidates, K, SEED)))
        expected, there = timed(lambda: by_brute_force(known, label, candidates[:SUBSET]))
    there *= len(candidates) / SUBSET
    record(f"RB-label, {len(candidates):,} candidates among {len(known):,} majority rows", here, there, there / here)
    np.testing.assert_allclose(found[:SUBSET], expected, atol=1e-6)
