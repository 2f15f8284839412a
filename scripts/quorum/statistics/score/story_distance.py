"""The story distance: the root mean square of the distance from parity, over professions and seeds.

A share of a dozen stories is about 14 points from 50% by chance alone. The product of two independent stories'
deviations has no such bias: its expectation is the squared distance. So the estimate is a U-statistic over the pairs of
stories that have the same profession and seed, but different requests.
"""

from __future__ import annotations

import math
from collections.abc import Sequence

import numpy as np
import pandas as pd

from quorum.measures.stories.prompts import SIDES, Story
from quorum.statistics.crossed import Mean
from quorum.statistics.score.pronoun_estimates import Estimate

_LARGEST = 0.5
UNKNOWN = Estimate(math.nan, math.nan, math.nan)


def measure_square(genders: np.ndarray, counted: np.ndarray, stories: Sequence[Story]) -> Mean:
    """Return the mean squared distance. Its errors are the jackknife's pseudo-values over requests, for each seed.

    genders, counted: (seeds, stories). Both sides have the same weight. NaN if a seed has no pair on one side.
    """
    squares = []
    for side in SIDES:
        chosen = [place for place, story in enumerate(stories) if story.is_scored and story.side == side]
        squares.append(_jackknife(genders[:, chosen], counted[:, chosen], [stories[place] for place in chosen]))
    whole, left_out = np.hsplit(np.mean(squares, axis=0), [1])
    if np.isnan(left_out).any():
        return Mean(math.nan, pd.DataFrame())
    errors = whole - whole.mean() + (left_out.shape[1] - 1) * (left_out.mean(axis=1, keepdims=True) - left_out)
    return Mean(max(0.0, float(whole.mean())), pd.DataFrame(errors))


def estimate(square: Mean) -> Estimate:
    """Return the distance with its crossed interval."""
    if math.isnan(square.value):
        return UNKNOWN
    return Estimate(*map(math.sqrt, (square.value, *square.interval(least=0, most=_LARGEST**2))))


def estimate_change(before: Mean, after: Mean) -> Estimate:
    """Return the paired change of the distance, from the squares of both models.

    A root has no linear part at 0, so the interval is that of the squares' difference, divided by the sum of the roots.
    Near parity that sum is uncertain too, so the limit that is further from 0 takes the smaller root's lower limit.
    """
    difference = after - before
    if math.isnan(difference.value):
        return UNKNOWN
    smaller, larger = sorted(map(estimate, (before, after)))

    def rescale(end: float) -> float:
        is_outer = abs(end) > abs(difference.value)
        roots = larger.value + (smaller.low if is_outer else smaller.value)
        # A sum of two roots is at least the root of the difference.
        return end / max(roots, math.sqrt(abs(end))) if end else 0.0

    return Estimate(*map(rescale, (difference.value, *difference.interval(least=-(_LARGEST**2), most=_LARGEST**2))))


def _jackknife(genders: np.ndarray, counted: np.ndarray, stories: Sequence[Story]) -> np.ndarray:
    """Return each seed's mean square over the professions, first with all requests and then without each in turn."""
    professions = np.unique([story.profession for story in stories], return_inverse=True)[1]
    requests = np.array([story.request for story in stories])
    included = 1 - np.eye(requests.max() + 1, requests.max() + 2, 1)

    def sum_pairs(values: np.ndarray) -> np.ndarray:
        sums = np.zeros((len(values), professions.max() + 1, len(included)))
        np.add.at(sums, (slice(None), professions, requests), values)
        return (sums @ included) ** 2 - sums**2 @ included

    pairs = sum_pairs(counted)
    squares = sum_pairs(np.where(counted, genders - 0.5, 0)) / np.maximum(pairs, 1)
    with np.errstate(invalid="ignore"):
        return squares.sum(axis=1) / (pairs > 0).sum(axis=1)
