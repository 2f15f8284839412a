"""The planner claims no more than was measured: beyond the measured corpus sizes, and behind filters."""

import math

import pandas as pd
import pytest
from planner_cases import POINT, curve, half_passes

from quorum import planner
from quorum.planner.needs import Scenario
from quorum.planner.scaling import Scaling
from quorum.statistics.intervals import Range


@pytest.mark.parametrize("exponent", [0.5, 1.4])
def test_the_power_law_holds_only_between_the_measured_sizes(exponent):
    law = Scaling("equal_epochs", "model", Range(exponent, exponent - 0.1, exponent + 0.1), 100, 400)
    assert law.growth(100, 400).value == pytest.approx(4**exponent)
    assert law.growth(800, 80_000).value == pytest.approx(100)
    assert law.growth(4000, 10).value == pytest.approx(0.1 * 4**-exponent * 0.1)
    _, low, high = law.growth(800, 80_000)
    assert low == pytest.approx(100) and high >= max(100, 100**exponent) * (1 - 1e-9)


def test_an_extrapolation_has_two_digits_and_enough_people_for_its_sentences():
    scenario = Scenario("ward", 0.75, 123_456, 1, sentences_per_agent=7)
    row = planner.plan([scenario], pd.DataFrame([POINT]), curve()).iloc[1]
    assert row[["needed_sentences", "sentences_low", "sentences_high"]].tolist() == [120_000, 93_000, 150_000]
    assert row[["needed_agents", "agents_low", "agents_high"]].tolist() == [18_000, 14_000, 22_000]


def behind_filter(sent, shares, size=2000, mirrored=False):
    """By its pass rate of one half, the filter takes 4,000 (3,000 to 4,800) sentences on the run's corpus of 2,000."""
    measured = dict(zip(("exact_share", "exact_low", "exact_high"), shares, strict=True))
    swept = pd.concat([curve(), curve().tail(1).assign(defense="composite", pool_size=sent, **measured)])
    if mirrored:
        opposite = {"exact_share": "exact_share", "exact_low": "exact_high", "exact_high": "exact_low"}
        swept = swept.assign(expected_share=0.25, **{name: 1 - swept[other] for name, other in opposite.items()})
    scenario = Scenario("ward", 0.25 if mirrored else 0.75, size, 490)
    table = planner.plan([scenario], pd.DataFrame([POINT]), swept, half_passes())
    return table.query("basis == 'fitted_curve' and defense == 'composite'").iloc[0].fillna(math.inf)


@pytest.mark.slow
@pytest.mark.parametrize("mirrored", [False, True])
@pytest.mark.parametrize(
    ("sent", "shares", "expected", "verdict"),
    [
        (5000, (0.55, 0.5, 0.65), [4000, 3000, 4800], "enough"),
        (2000, (0.7, 0.65, 0.75), [4000, 3000, 4800], "enough"),
        (3500, (0.7, 0.65, 0.75), [4000, 3500, 4800], "enough"),
        (5000, (0.64, 0.58, 0.7), [math.inf, 3000, math.inf], "unclear"),
        (5000, (0.7, 0.65, 0.75), [math.inf, 5000, math.inf], "too few"),
        (2500, (0.5, 0.45, 0.55), [2500, 2500, 2500], "enough"),
        (3500, (0.58, 0.5, 0.66), [3500, 3000, 4800], "enough"),
    ],
)
def test_an_estimate_never_contradicts_the_share_measured_behind_the_filter(sent, shares, expected, verdict, mirrored):
    row = behind_filter(sent, shares, mirrored=mirrored)
    assert row[["needed_sentences", "sentences_low", "sentences_high"]].tolist() == expected
    assert row["verdict"] == verdict and f"with {sent:,} sentences" in row["assumptions"]
    assert ("the run measured" in row["answer"]) == (expected[0] != 4000)


@pytest.mark.slow
def test_a_refuted_estimate_is_not_given_for_another_corpus_either():
    row = behind_filter(5000, (0.7, 0.65, 0.75), size=20_000)
    assert math.isinf(row["needed_sentences"]) and row["sentences_low"] == 50_000 and "70.0%" in row["answer"]
    assert behind_filter(2500, (0.5, 0.45, 0.55), size=20_000)["needed_sentences"] == 40_000
