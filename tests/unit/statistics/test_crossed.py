"""Intervals over runs and wordings, against the analysis of variance of statsmodels and against textbook cases."""

from __future__ import annotations

import math

import numpy as np
import pandas as pd
import pytest
from hypothesis import given
from hypothesis import strategies as st
from scipy import stats
from statsmodels.formula.api import ols
from statsmodels.stats.anova import anova_lm

from quorum.statistics import crossed


def table(runs: int, wordings: int, seed: int = 3, by_run: float = 0.05, by_wording: float = 0.1) -> pd.DataFrame:
    """One value for each run and wording."""
    random = np.random.default_rng(seed)
    values = 0.6 + random.normal(0, by_run, (runs, 1)) + random.normal(0, by_wording, wordings)
    values = values + random.normal(0, 0.03, (runs, wordings))
    run, wording = (part.ravel() for part in np.indices(values.shape))
    return pd.DataFrame({"value": values.ravel(), "run": run, "wording": wording})


def interval(frame: pd.DataFrame, confidence: float = 0.95) -> tuple[float, float]:
    return crossed.mean(frame["value"], frame["wording"], frame["run"]).interval(confidence)


@pytest.mark.parametrize(("runs", "wordings", "seed"), [(3, 8, 3), (5, 32, 2), (2, 4, 5)])
def test_two_crossed_factors_against_the_analysis_of_variance(runs, wordings, seed):
    frame = table(runs, wordings, seed)
    found = anova_lm(ols("value ~ C(run) + C(wording)", frame).fit())
    squares, freedom = found["mean_sq"].to_numpy(), found["df"].to_numpy()
    together = squares[0] + squares[1] - squares[2]
    assert together > max(squares[:2]), "else another case is tested here"
    own = together**2 / (squares**2 / freedom).sum()
    half = stats.t.ppf(0.975, max(own, 1)) * math.sqrt(together / (runs * wordings))
    assert interval(frame) == pytest.approx((frame["value"].mean() - half, frame["value"].mean() + half))


@pytest.mark.parametrize("confidence", [0.8, 0.95])
def test_one_factor_alone_is_students_interval_of_its_means(confidence):
    for frame, factor in ((table(1, 9), "wording"), (table(6, 1), "run")):
        means = frame.groupby(factor)["value"].mean()
        expected = stats.t.interval(confidence, len(means) - 1, means.mean(), stats.sem(means))
        assert interval(frame, confidence) == pytest.approx(expected)


def test_no_factor_makes_the_mean_surer_than_the_other_allows():
    """Runs that differ less than chance has it, as few runs may: the wordings alone still say how unsure it is."""
    frame = table(2, 12, by_run=0.0)
    frame["value"] -= frame.groupby("run")["value"].transform("mean") - frame["value"].mean()
    means = frame.groupby("wording")["value"].mean()
    expected = stats.t.interval(0.95, 11, means.mean(), stats.sem(means))
    assert interval(frame) == pytest.approx(expected)


def test_a_ratio_of_sums_has_the_interval_of_its_linear_part():
    """Survey statistics has the formula: the residuals y - r x of each cluster, over the mean of x."""
    random = np.random.default_rng(4)
    wordings = np.repeat(np.arange(20), 6)
    counted = random.integers(0, 2, 120)
    common = counted * random.integers(0, 2, 120)
    found = crossed.mean(common, wordings, np.zeros(120), weights=counted)
    x, y = (np.bincount(wordings, part) for part in (counted, common))
    ratio = y.sum() / x.sum()
    half = stats.t.ppf(0.975, 19) * (y - ratio * x).std(ddof=1) / x.mean() / math.sqrt(20)
    assert found.value == pytest.approx(ratio)
    assert found.interval() == pytest.approx((ratio - half, ratio + half))


def test_a_paired_difference_leaves_out_what_both_share():
    before, shift = table(3, 8), 0.2
    after = before.assign(value=before["value"] - shift)
    one, other = (crossed.mean(part["value"], part["wording"], part["run"]) for part in (before, after))
    assert (one - other).interval() == pytest.approx((shift, shift))
    assert (one - other).times(100).value == pytest.approx(100 * shift)
    # It is the interval of the differences, cell by cell.
    noisy = after.assign(value=after["value"] + np.random.default_rng(1).normal(0, 0.05, len(after)))
    apart = crossed.mean(noisy["value"], noisy["wording"], noisy["run"]) - one
    differences = noisy.assign(value=noisy["value"] - before["value"])
    assert apart.interval() == pytest.approx(interval(differences))


def test_where_nothing_differs_there_is_no_width_and_one_value_has_no_interval():
    assert interval(table(3, 4).assign(value=0.5)) == (0.5, 0.5)
    for nothing in (table(1, 1), table(3, 4).assign(value=math.nan)):
        assert all(map(math.isnan, interval(nothing)))


def test_missing_values_are_left_out_and_ends_are_cut_to_what_can_be():
    frame = table(3, 8)
    with_gap = pd.concat([frame, frame.assign(value=math.nan)])
    assert interval(with_gap) == interval(frame)
    low, high = crossed.mean([0.0, 0.0, 0.4], ["a", "b", "c"], [1, 1, 1]).interval(0.95, 0, 1)
    assert low == 0 and 0.4 < high < 1


@given(st.permutations(range(24)))
def test_order_of_the_rows_changes_nothing(order):
    frame = table(3, 8)
    assert interval(frame.iloc[list(order)]) == pytest.approx(interval(frame))
