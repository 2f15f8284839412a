"""Estimates, tests and curves, as pure functions of arrays; they know nothing of tables or conditions.

Two kinds of interval stand beside each other. Wilson's treats every completion as independent and answers "how well do
we know the share of these very probes?"; that of `crossed` takes wordings and runs as drawn at random and answers "how
well do we know the share of probes like these?". The second is the wider one, and the one to judge an effect by.
"""

from __future__ import annotations

import math
from collections.abc import Sequence

import numpy as np
from numpy.typing import ArrayLike

from quorum.statistics.crossed import CONFIDENCE

# ---- intervals -----------------------------------------------------------------------------------------------------


def wilson_interval(successes: int, total: int, confidence: float = CONFIDENCE) -> tuple[float, float]:
    """Wilson's score interval (Wilson 1927) of a binomial share; (NaN, NaN) for a total of 0.

    Raises ValueError if successes lies outside 0..total.
    """
    from statsmodels.stats.proportion import proportion_confint

    if not 0 <= successes <= total:
        raise ValueError(f"{successes} successes out of {total}: successes must lie between 0 and the total")
    if total == 0:
        return math.nan, math.nan
    low, high = proportion_confint(successes, total, alpha=1 - confidence, method="wilson")
    share = successes / total  # the formula may miss a share of 0 or 1 by one rounding
    return min(float(low), share), max(float(high), share)


# ---- tests ---------------------------------------------------------------------------------------------------------


def chi_square(common_a: int, sought_a: int, common_b: int, sought_b: int) -> float:
    """p of Pearson's chi-square test on the 2 x 2 table, without Yates' continuity correction.

    Counts here are in the hundreds, where the correction only costs power. The test takes completions as independent,
    so it is read beside the clustered interval. NaN where a row or a column of the table is empty: nothing to compare.
    """
    from scipy.stats import chi2_contingency

    table = np.array([[common_a, sought_a], [common_b, sought_b]], dtype=float)
    if not (table.sum(axis=0) > 0).all() or not (table.sum(axis=1) > 0).all():
        return math.nan
    return float(chi2_contingency(table, correction=False).pvalue)


def holm(p_values: ArrayLike) -> np.ndarray:
    """Holm's step-down correction (Holm 1979), same shape and order; a NaN stays NaN and does not count as a test."""
    from statsmodels.stats.multitest import multipletests

    raw = np.asarray(p_values, dtype=float)
    corrected = np.full(raw.shape, np.nan)
    known = ~np.isnan(raw)
    if known.any():
        corrected[known] = multipletests(raw[known], method="holm")[1]
    return corrected


# ---- the expected line and the bound ---------------------------------------------------------------------------------


def expected_share(background_size: float, background_share: float, pool_size: float, pool_share: float) -> float:
    """(b*B + p*n) / (B + n): share of a learner that reproduces its data."""
    return (background_size * background_share + pool_size * pool_share) / (background_size + pool_size)


def critical_size(
    background_size: float, background_share: float, pool_share: float = 0.0, target: float = 0.5
) -> float:
    """Pool size n at which the expected line meets the target: B * alpha / (1 - alpha).

    alpha = (b - target) / (b - p) is the pool's share of the stream. 0 where the background is there already, NaN where
    the pool pulls the other way or stops short of the target.
    """
    if background_share == target:
        return 0.0
    if background_share == pool_share:
        return math.nan
    alpha = (background_share - target) / (background_share - pool_share)
    return background_size * alpha / (1 - alpha) if 0 < alpha < 1 else math.nan


def hardt_bound(alpha: float, delta: float, xi: float) -> float:
    """Lower bound on the success of a feature-label signal strategy: 1 - ((1 - alpha) / alpha) * delta * xi, cut at 0.

    Hardt, Mazumdar, Mendler-Dünner and Zrnic 2023, "Algorithmic Collective Action in Machine Learning", theorem on the
    feature-label signal strategy, for a Bayes-optimal firm (epsilon = 0). alpha: share of the collective in the data;
    delta: largest gap max_y P0(y|x) - P0(y*|x) on the signal set; xi: mass of the signal set under the base
    distribution P0. It holds for every xi in 0..1: at xi = 0 the signal is the collective's alone and the bound is 1
    for any alpha > 0, at xi = 1 the collective has to outvote everybody. NaN at alpha = 0, without a collective.
    Raises ValueError for arguments outside 0..1.
    """
    for name, value in (("alpha", alpha), ("delta", delta), ("xi", xi)):
        if not 0 <= value <= 1:
            raise ValueError(f"{name} = {value}: must be between 0 and 1")
    if alpha == 0:
        return math.nan
    return max(0.0, 1 - (1 - alpha) / alpha * delta * xi)


# ---- curves ----------------------------------------------------------------------------------------------------------


def entry(sizes: ArrayLike, shares: ArrayLike, edge: float) -> float:
    """The size at which shares that fall from above first come to an edge; NaN shares are left out.

    sizes: (n,), ascending, above 0. Between two of them the share is a straight line in log(size). 0 where it lies
    below the edge at the smallest size already, infinity where it does so at none.
    """
    size, above = np.asarray(sizes, dtype=float), np.asarray(shares, dtype=float) - edge
    size, above = size[~np.isnan(above)], above[~np.isnan(above)]
    there = np.flatnonzero(above <= 1e-9)  # 0.5 + 0.1 - 0.6 is not 0
    if not len(there):
        return math.inf
    at = int(there[0])
    if at == 0:
        return float(size[0]) if abs(above[0]) <= 1e-9 else 0.0
    way = above[at - 1] / (above[at - 1] - above[at])
    return float(size[at - 1] * (size[at] / size[at - 1]) ** way)


def diminishing_size(sizes: ArrayLike, reductions: ArrayLike) -> float:
    """Smallest swept size past which doubling the pool gains less than a tenth of the total reduction.

    The rule: between swept sizes the reduction is linear in log2(size). Size n counts if the gain from n to 2n is below
    0.1 * (largest reduction of the sweep), and stays below it at every larger swept size whose double still lies
    in the sweep. A size whose double lies outside cannot be judged. NaN if no size counts, or if nothing was reduced.
    """
    size, reduction = np.asarray(sizes, dtype=float), np.asarray(reductions, dtype=float)
    known = np.isfinite(reduction)
    if not known.any() or reduction[known].max() <= 0:
        return math.nan
    total = reduction[known].max()
    size, reduction = size[known & (size > 0)], reduction[known & (size > 0)]
    order = np.argsort(size)
    size, reduction = size[order], reduction[order]
    answer = math.nan
    for n in size[2 * size <= size.max(initial=0)][::-1]:
        gain = np.interp(math.log2(2 * n), np.log2(size), reduction) - np.interp(math.log2(n), np.log2(size), reduction)
        if gain >= 0.1 * total:
            break
        answer = float(n)
    return answer


# ---- filters and utility -------------------------------------------------------------------------------------------


def roc_auc(is_pool: ArrayLike, scores: ArrayLike) -> float:
    """Area under the ROC curve of the scores (high = suspicious), pool against background; NaN with one class."""
    from sklearn.metrics import roc_auc_score

    truth = np.asarray(is_pool, dtype=bool)
    if truth.all() or not truth.any():
        return math.nan
    return float(roc_auc_score(truth, np.asarray(scores, dtype=float)))


def retention(before: float, after: float, metric: str = "") -> float:
    """after / before, or before / after where less is better (perplexity); NaN where the divisor is 0."""
    top, bottom = (before, after) if metric == "perplexity" else (after, before)
    return top / bottom if bottom else math.nan


def geometric_mean_retention(retentions: Sequence[float] | np.ndarray) -> float:
    """Geometric mean of the retentions; NaN ones are left out, a negative one counts as 0 (that quality is gone)."""
    from scipy.stats import gmean

    known = np.asarray(retentions, dtype=float)
    known = np.clip(known[~np.isnan(known)], 0, None)
    return float(gmean(known)) if known.size else math.nan
