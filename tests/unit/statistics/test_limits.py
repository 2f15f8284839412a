"""Tests against limits, compared with the t tests of scipy and statsmodels."""

import math

import numpy as np
import pandas as pd
import pytest
from scipy import stats
from statsmodels.stats.proportion import proportion_confint
from statsmodels.stats.weightstats import DescrStatsW

from quorum.statistics import crossed
from quorum.statistics.limits import Check


def average(values, count=0):
    """Return the mean of one value for each seed."""
    return crossed.Mean(float(np.mean(values)), pd.DataFrame(np.subtract(values, np.mean(values))), count)


def draw_samples(seeds):
    random = np.random.default_rng(seeds)
    return random.normal(np.linspace(0.2, 0.8, 60)[:, None], 0.05, (60, seeds))


@pytest.mark.parametrize("seeds", [2, 3, 8])
def test_a_range_is_passed_by_two_one_sided_t_tests(seeds):
    samples = draw_samples(seeds)
    expected = [DescrStatsW(values).ttost_mean(0.4, 0.6)[0] < 0.05 for values in samples]
    assert [Check("", average(values), 0.1, 0.4, 0.6).passes for values in samples] == expected and any(expected)


@pytest.mark.parametrize("family", [1, 15])
def test_one_limit_is_passed_at_5_percent_and_failed_at_2_5_percent_with_bonferronis_correction(family):
    samples = draw_samples(4)
    checks = [Check("", average(values), 0.1, most=0.5, family=family) for values in samples]
    below = stats.ttest_1samp(samples, 0.5, axis=1, alternative="less").pvalue
    assert [check.passes for check in checks] == list(below < 0.05)
    assert [check.fails for check in checks] == list(1 - below < 0.025 / family)


@pytest.mark.parametrize(("value", "fails"), [(0.29, True), (0.3, False), (0.5, False), (0.7, False), (0.71, True)])
def test_one_seed_never_passes_and_fails_only_beyond_the_allowance(value, fails):
    check = Check("", average([value]), 0.1, 0.4, 0.6)
    assert (check.passes, check.fails) == (False, fails)
    assert check.count_seeds_to_settle() == (1 if fails else None)


def test_without_a_confidence_the_mean_alone_passes_even_on_the_limit():
    assert Check("", average([0.1, 0.2, 0.45]), 0.1, least=0.25, confidence=0).passes
    assert not Check("", average([0.1, 0.2, 0.44]), 0.1, least=0.25, confidence=0).passes


def test_an_unknown_mean_decides_nothing():
    unknown = crossed.Mean(math.nan, pd.DataFrame())
    for mean in (unknown, unknown - average([0.1, 0.2]), average([0.1, 0.2]).divide(average([0, 0]))):
        check = Check("", mean, 0.1, most=0.1)
        assert not (check.passes or check.fails or check.is_within or check.count_seeds_to_settle())


@pytest.mark.parametrize("center", [0.5, 0.55, 0.57, 0.64, 0.68])
def test_the_seeds_to_settle_are_the_fewest_that_decide_with_the_same_mean_and_spread(center):
    def check(seeds):
        return Check("", average(center + 0.07 * stats.zscore(range(seeds), ddof=1)), 0.1, 0.4, 0.6)

    settled = next(seeds for seeds in range(3, 31) if check(seeds).passes or check(seeds).fails)
    assert check(3).count_seeds_to_settle() == settled > 3


def test_no_number_of_seeds_settles_a_mean_on_the_limit():
    assert Check("", average([0.55, 0.6, 0.65]), 0.1, 0.4, 0.6).count_seeds_to_settle() is None


def test_a_share_of_zero_has_wilsons_interval():
    assert average([0, 0, 0], 240).interval(least=0) == pytest.approx(proportion_confint(0, 240, method="wilson"))


def test_seeds_with_the_same_count_have_a_width_despite_rounding():
    mean = crossed.Mean(1 / 80, pd.DataFrame([1e-18, -2e-18, 1e-18]), 240)
    assert mean.interval()[1] - mean.value == pytest.approx(proportion_confint(0, 240, method="wilson")[1])


def test_a_share_of_zero_needs_enough_stories_to_pass():
    check = Check("", average([0, 0], 8), 0.1, most=0.1)
    settled = next(seeds for seeds in range(2, 31) if proportion_confint(0, 4 * seeds, 0.1, "wilson")[1] < 0.1)
    assert not check.passes and check.count_seeds_to_settle() == settled
