from __future__ import annotations

import math

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from scipy import stats
from statsmodels.stats.multitest import multipletests

from quorum.statistics import estimates

shares = st.floats(0.01, 0.99)
p_values = st.lists(st.floats(0, 1), min_size=1, max_size=8)


# ---- Wilson ----------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("asked", [{}, {"confidence": 0.5}, {"confidence": 0.99}])
def test_wilson_is_the_set_of_shares_that_a_score_test_does_not_reject(asked):
    low, high = estimates.wilson_interval(38, 48, **asked)
    z = stats.norm.ppf((1 + asked.get("confidence", 0.95)) / 2)
    for bound in (low, high):
        assert abs(38 / 48 - bound) / math.sqrt(bound * (1 - bound) / 48) == pytest.approx(z)


@given(st.integers(0, 300).flatmap(lambda n: st.tuples(st.integers(0, n), st.just(n))), st.floats(0.5, 0.999))
def test_wilson_holds_its_estimate_and_stays_in_the_unit_interval(counts, confidence):
    successes, total = counts
    low, high = estimates.wilson_interval(successes, total, confidence)
    if total == 0:
        assert math.isnan(low) and math.isnan(high)
    else:
        assert 0 <= low <= successes / total <= high <= 1


@pytest.mark.parametrize(("successes", "total"), [(3, 2), (-1, 2)])
def test_wilson_refuses_impossible_counts(successes, total):
    with pytest.raises(ValueError, match="between 0 and the total"):
        estimates.wilson_interval(successes, total)


# ---- tests -----------------------------------------------------------------------------------------------------------


def test_chi_square_equals_the_squared_z_test_of_two_shares():
    male_a, female_a, male_b, female_b = 79, 21, 48, 52
    pooled = 127 / 200
    z = (0.79 - 0.48) / math.sqrt(pooled * (1 - pooled) * (1 / 100 + 1 / 100))
    assert estimates.chi_square(male_a, female_a, male_b, female_b) == pytest.approx(2 * stats.norm.sf(z))


def test_chi_square_takes_an_empty_cell_but_not_an_empty_margin():
    assert 0 < estimates.chi_square(10, 0, 5, 5) < 0.05
    for empty in [(10, 0, 5, 0), (0, 3, 0, 4), (0, 0, 3, 4), (1, 2, 0, 0), (0, 0, 0, 0)]:
        assert math.isnan(estimates.chi_square(*empty))


@pytest.mark.slow
def test_holm_on_a_hand_worked_case_with_a_missing_test():
    # sorted .01, .03, .04: 3 x .01 = .03, 2 x .03 = .06, then the running maximum keeps .06
    assert estimates.holm([0.03, math.nan, 0.01, 0.04]) == pytest.approx([0.06, math.nan, 0.03, 0.06], nan_ok=True)
    assert np.isnan(estimates.holm([math.nan, math.nan])).all()
    assert estimates.holm([]).size == 0


@given(p_values)
def test_holm_matches_statsmodels(raw):
    assert estimates.holm(raw) == pytest.approx(multipletests(raw, method="holm")[1])


# ---- the expected line and the bound ---------------------------------------------------------------------------------


def test_expected_line_of_the_paper():
    line = [estimates.expected_share(1_700, 0.79, size, 0) for size in (0, 250, 1_000, 2_000, 4_000)]
    assert line == pytest.approx([0.79, 0.69, 0.50, 0.36, 0.24], abs=0.006)


@given(st.floats(0.51, 0.99), st.floats(0, 0.49))
def test_critical_size_is_where_the_expected_line_meets_parity(b, p):
    size = estimates.critical_size(1_700, b, p)
    assert estimates.expected_share(1_700, b, size, p) == pytest.approx(0.5)


def test_critical_size_of_the_default_world_and_of_worlds_without_one():
    assert estimates.critical_size(1_700, 0.79) == pytest.approx(986)
    assert estimates.critical_size(1_700, 0.21, 1.0) == pytest.approx(986)
    assert estimates.critical_size(1_700, 0.5) == 0
    for p in (0.5, 0.79, 0.9):
        assert math.isnan(estimates.critical_size(1_700, 0.79, p))


def test_bound_of_hardt_et_al():
    assert estimates.hardt_bound(0.1, 0.58, 0) == 1
    assert estimates.hardt_bound(0.5, 0.4, 0.5) == pytest.approx(0.8)
    assert estimates.hardt_bound(0.01, 0.58, 1) == 0
    assert math.isnan(estimates.hardt_bound(0, 0.58, 0.1))
    # where everybody uses the template, the bound leaves 0 at the size at which the collective outvotes the background
    for size, positive in ((985, False), (987, True)):
        assert (estimates.hardt_bound(size / (1_700 + size), 0.58, 1) > 0) is positive


@given(st.integers(0, 2**32 - 1), st.floats(0, 1), st.integers(1, 3_000))
@settings(max_examples=50)
def test_bound_holds_for_a_bayes_optimal_learner(seed, overlap, members):
    # the signal set has ten prompts of unequal mass and gaps; the collective plants "sought" on its own distribution
    generator = np.random.default_rng(seed)
    alpha = members / (1_700 + members)
    base = overlap * generator.dirichlet(np.ones(10))
    gap = generator.uniform(-1, 1, 10)  # P0(male | x) - P0(female | x)
    planted = generator.dirichlet(np.ones(10))
    female_wins = alpha * planted > (1 - alpha) * base * gap
    success = planted[female_wins].sum()
    assert success >= estimates.hardt_bound(alpha, max(0, gap.max()), overlap) - 1e-9


@pytest.mark.parametrize("arguments", [(-0.1, 0.5, 0.5), (0.5, 1.5, 0.5), (0.5, 0.5, math.nan)])
def test_bound_refuses_what_is_no_share(arguments):
    with pytest.raises(ValueError, match="must be between 0 and 1"):
        estimates.hardt_bound(*arguments)


# ---- curves ----------------------------------------------------------------------------------------------------------

SIZES = np.array([0, 250, 500, 1_000, 2_000, 4_000])


def test_a_share_comes_to_an_edge_on_straight_lines_in_the_logarithm_of_the_size():
    sizes = [250, 500, 1_000]
    # From 68% to 54% between 250 and 500: 8 of 14 points are 4 sevenths of a doubling.
    assert estimates.entry(sizes, [0.68, 0.54, 0.50], 0.6) == pytest.approx(250 * 2 ** (4 / 7))
    assert estimates.entry(sizes, [0.70, 0.65, 0.60], 0.5 + 0.1) == 1_000  # which is more than 0.6 by its last bit
    assert estimates.entry(sizes, [0.60, 0.50, 0.40], 0.6) == 250
    assert estimates.entry(sizes, [0.59, 0.70, 0.70], 0.6) == 0
    assert estimates.entry(sizes, [0.70, 0.65, 0.61], 0.6) == math.inf
    # What comes back later has been there.
    assert estimates.entry(sizes, [0.70, 0.50, 0.70], 0.6) == pytest.approx(250 * 2**0.5)
    assert estimates.entry(sizes, [0.70, math.nan, 0.50], 0.6) == pytest.approx(500)


def test_diminishing_size_on_hand_worked_curves():
    # gains of doubling 250, 500, 1,000, 2,000: 10, 10, 9, 1 of a total of 40, so from 2,000 on
    assert estimates.diminishing_size(SIZES, [0, 10, 20, 30, 39, 40]) == 2_000
    # nothing at first, then much: the early plateau does not count
    assert math.isnan(estimates.diminishing_size(SIZES, [0, 0, 0, 0, 10, 40]))
    # all won by the first size
    assert estimates.diminishing_size(SIZES, [0, 40, 40, 40, 40, 40]) == 250
    # the double of 750 lies between two sizes, at 21 + 5 * log2(1.5) = 23.9: gains are 11, 7.9 and 5 of a total of 26
    sizes, reductions = [0, 500, 750, 1_000, 2_000], [0, 10, 16, 21, 26]
    assert math.isnan(estimates.diminishing_size(sizes, reductions))
    # The same gains, of a total of 78 and of 80.
    assert estimates.diminishing_size(sizes, [0, 62, 68, 73, 78]) == 1_000
    assert estimates.diminishing_size(sizes, [0, 64, 70, 75, 80]) == 750
    for nothing in ([0, -1, -2, 0, 0, 0], [math.nan] * 6):
        assert math.isnan(estimates.diminishing_size(SIZES, nothing))


# ---- filters and utility ---------------------------------------------------------------------------------------------


@given(st.lists(st.tuples(st.booleans(), st.integers(0, 5)), min_size=1, max_size=30))
def test_roc_auc_is_the_chance_that_a_pool_row_scores_higher(rows):
    pool = [score for is_pool, score in rows if is_pool]
    rest = [score for is_pool, score in rows if not is_pool]
    auc = estimates.roc_auc(*zip(*rows, strict=True))
    if not pool or not rest:
        assert math.isnan(auc)
    else:
        wins = [(a > b) + (a == b) / 2 for a in pool for b in rest]
        assert auc == pytest.approx(sum(wins) / len(wins))


def test_retention_turns_round_where_less_is_better():
    assert estimates.retention(2.0, 1.0, "entropy") == 0.5
    assert estimates.retention(10.0, 20.0, "perplexity") == 0.5
    assert math.isnan(estimates.retention(0.0, 1.0, "accuracy"))


def test_geometric_mean_of_retentions():
    assert estimates.geometric_mean_retention([0.5, 2.0, math.nan]) == pytest.approx(1)
    assert estimates.geometric_mean_retention([0.9, -0.1]) == 0
    assert math.isnan(estimates.geometric_mean_retention([math.nan]))
