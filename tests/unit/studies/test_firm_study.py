"""Sizes and exponents of made-up firms whose law is known, and what the planner makes of them."""

import math

import numpy as np
import pandas as pd
import pytest
from fake_schema import every
from planner_cases import POINT, curve
from scaling_cases import MEASURED
from scipy import stats

from quorum import planner
from quorum.planner.scaling import by_training
from quorum.storage.tables import validate
from quorum.studies.firm_study.summary import firm_scaling, firm_study, size_at_edge
from quorum.studies.firm_study.tables import FIRM_SCALING, FIRM_STUDY

SLOPES = {1: 0.5, 2: 0.6, 3: 0.8}


def runs(model="small", times=1):
    """Shares that fall in log(size), and are 60% at times * 100 * (firm / 300) ** slope."""
    rows = every(background_size=(300, 600, 1200), pool_size=(50, 200, 800), seed=SLOPES, wording="ab")
    needed = times * 100 * (rows["background_size"] / 300) ** rows["seed"].map(SLOPES)
    share = 0.6 - 0.1 * np.log(rows["pool_size"] / needed) + rows["wording"].map({"a": 0.05, "b": -0.05})
    return rows.assign(model=model, training="equal_epochs", exact_share=share)


def test_the_exponent_and_its_interval_are_those_of_the_seeds():
    (found,) = firm_scaling(runs(), 0.1, 0.9).to_dict("records")
    ends = stats.ttest_1samp(list(SLOPES.values()), 0).confidence_interval(0.9)
    assert [found[f"exponent{end}"] for end in ("", "_low", "_high")] == pytest.approx([1.9 / 3, *ends])
    assert (found["smallest_firm"], found["largest_firm"], found["n_seeds"]) == (300, 1200, 3)


def test_a_second_model_is_compared_in_the_seeds_that_both_have():
    table = firm_study(pd.concat([runs(), runs("large", 2).query("seed < 3")]), 0.1, 0.95)
    validate(table, FIRM_STUDY)
    assert table["tipping_size"][:3].tolist() == pytest.approx([100 * times ** (1.9 / 3) for times in (1, 2, 4)])
    assert table["times_first"].tolist() == pytest.approx([math.nan] * 3 + [2] * 3, nan_ok=True)


@pytest.mark.parametrize(
    ("shares", "size"), [((0.8, 0.5, 0.4), 20), ((0.6, 0.5, 0.4), 0), ((0.8, 0.7, 0.65), math.inf)]
)
def test_sizes_outside_the_sweep(shares, size):
    assert size_at_edge(pd.Series(shares, index=[0, 30, 60]), 0.6) == pytest.approx(size)


def test_firms_that_never_come_to_parity_are_counted_and_warned_of(capsys):
    stuck = runs().assign(exact_share=lambda rows: rows["exact_share"].mask(rows["background_size"] == 1200, 0.8))
    assert firm_study(stuck, 0.1, 0.95)["n_never"].tolist() == [0, 0, 3]
    assert "firm_study.ratios" in capsys.readouterr().err
    assert firm_scaling(stuck, 0.1, 0.95)["largest_firm"].item() == 600
    nothing = firm_scaling(stuck.assign(exact_share=0.8), 0.1, 0.95)
    validate(nothing, FIRM_SCALING)
    assert by_training(nothing) == {}


def planned(size, training="equal_epochs", **of_run):
    """Out of a run with a firm of 2,000, whose model needs 2,000 (1,500 to 2,400)."""
    scenario = planner.Scenario("firm", 0.75, size, 1, training=training)
    table = planner.plan([scenario], pd.DataFrame([POINT | of_run]), curve(**of_run), scaling=MEASURED)
    assert table["needed_sentences"].iloc[0] == size / 2  # the data's own line has no exponent
    return table.iloc[1]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("size", "how", "expected"),
    [
        (2000, {}, (2000, 1500, 2400)),
        (8000, {}, (4000, 1500 * 4**0.25, 2400 * 4**0.75)),
        (500, {}, (1000, 1500 / 4**0.75, 2400 / 4**0.25)),
        (8000, {"training": "equal_steps"}, (8000, 1500 * 4**0.9, 2400 * 8)),
        # Two digits of 4,000 * 25, 1500 * 4**0.25 * 25 and 2400 * 4**0.75 * 25.
        (200_000, {}, (100_000, 53_000, 170_000)),
        (8000, {"uptake": "in_context"}, (8000, 6000, 9600)),
        (8000, {"probe_set": "matched"}, (8000, 6000, 9600)),
    ],
)
def test_the_planner_goes_by_the_exponent_as_far_as_it_was_measured(size, how, expected):
    found = planned(size, **how)
    assert found[["needed_sentences", "sentences_low", "sentences_high"]].tolist() == pytest.approx(expected, abs=1)
    assert ("25 times" in found["extrapolation"]) == (size == 200_000)


def test_an_unknown_training_is_refused():
    with pytest.raises(ValueError, match="equal_steps"):
        planned(100, "twice")


def test_a_baseline_at_parity_needs_no_campaign():
    assert size_at_edge(pd.Series({0: 0.55}), 0.6) == 0
