"""The structural model against closed forms, which are worked out here by integration over everybody's merit."""

from __future__ import annotations

import numpy as np
import pandas as pd
import pytest
from hypothesis import assume, given, settings
from hypothesis import strategies as st
from scipy.integrate import quad
from scipy.stats import norm

from quorum.storage.catalogue import SCHEMAS
from quorum.storage.tables import validate
from quorum.studies.minority import structural, summaries
from quorum.studies.minority.sweep import Design

WORLD = structural.World(rows=20_000, minority_share=0.5, slope=2.0, bias=1.0)
SHARES = [0, 0.3, 0.6, 1]


@pytest.fixture(scope="module")
def runs() -> pd.DataFrame:
    design = Design(["rb_prob", "random"], [0.2, 0.45], 0.45, SHARES, neighbours=10)
    return structural.run(WORLD, 3, design, [0.0, 3.0])


def _chance(merit: float, group: int, flipped: float = 0.0) -> float:
    """Chance of a good label once so large a share of the bad ones of that merit was relabelled."""
    before = 1 / (1 + np.exp(group * WORLD.bias - WORLD.slope * merit))
    return before + flipped * (1 - before)


def _success(flipped: float) -> float:
    """People whose likelier label is that of their counterfactual, if that share of all bad labels was relabelled."""

    def agrees(merit: float) -> float:
        return norm.pdf(merit) * ((_chance(merit, 1, flipped) > 0.5) == (_chance(merit, 0) > 0.5))

    return quad(agrees, -6, 6, limit=500, points=[0.0])[0]


@pytest.mark.slow
def test_a_bayes_classifier_succeeds_as_often_as_integration_says(runs):
    audited = 0.3 * WORLD.rows * WORLD.minority_share
    rows = runs[(runs.learner == "bayes") & (runs.method == "random") & (runs.isolation == 0)]
    assert len(rows) == 2 * len(SHARES)
    for row in rows.itertuples():
        expected = _success(row.alpha * row.flipped_share)
        assert row.success == pytest.approx(expected, abs=5 * np.sqrt(0.25 / audited))


@given(st.floats(0.1, 4), st.floats(0.3, 5), st.floats(0, 1))
def test_nobody_is_refused_once_enough_join(bias, slope, alpha):
    world = structural.World(1000, 0.3, slope, bias)
    critical = (1 - np.exp(-bias)) / 2
    assume(abs(alpha - critical) > 1e-6)
    reached = world.highest_success(alpha)
    assert (reached == pytest.approx(1, abs=1e-9)) if alpha >= critical else (reached < 1)
    assert world.highest_success(0) == pytest.approx(1 - (norm.cdf(bias / slope) - 0.5))


def test_no_order_exceeds_the_highest_success(runs):
    rows = runs[runs.learner == "bayes"]
    assert (rows.success <= rows.highest_success + 0.01).all()
    best = rows[rows.isolation == 0].groupby(["method", "alpha"])[["success", "highest_success"]].max()
    assert best.success["oracle"].to_numpy() == pytest.approx(best.highest_success["oracle"].to_numpy(), abs=0.02)


def test_equalized_odds_before_any_action_by_integration(runs):
    def rate(group: int, label: int) -> float:
        def with_label(merit: float) -> float:
            chance = _chance(merit, group)
            return norm.pdf(merit) * (chance if label else 1 - chance)

        refused_below = group * WORLD.bias / WORLD.slope
        return quad(with_label, refused_below, 8)[0] / quad(with_label, -8, 8)[0]

    expected = sum(abs(rate(0, label) - rate(1, label)) for label in (0, 1)) / 2
    before = runs[(runs.learner == "bayes") & (runs.flipped_share == 0)]
    assert before.eqod.to_numpy() == pytest.approx(expected, abs=0.03)


def test_fair_to_everybody_if_and_only_if_success_is_whole(runs):
    assert ((runs.success == 1) == (runs.unfair_at_worst == 0)).all()
    assert (runs.unfair_at_worst >= 1 - runs.success - 1e-9).all()


def test_only_the_bayes_classifier_has_no_excess_error(runs):
    bayes = runs.learner == "bayes"
    assert (runs.epsilon[bayes] == 0).all() and (runs.epsilon[~bayes] > 0).all()


def test_the_counterfactual_is_the_same_person_in_the_majority():
    people, as_majority = structural.draw(WORLD, 3.0, seed=5)
    near, _ = structural.draw(WORLD, 0.0, seed=5)
    moved = people.features.to_numpy() - as_majority
    assert not moved[people.group == 0].any()
    assert moved[people.group == 1] == pytest.approx(
        np.tile([-np.sqrt(4.5), np.sqrt(4.5), 1.0], (people.group.sum(), 1))
    )
    assert (near.label == people.label).all() and not (near.features - as_majority)[["merit", "place"]].any(axis=None)
    assert people.label[people.group == 1].mean() < people.label[people.group == 0].mean()


def test_hit_rate_by_hand():
    assert structural.hit_rate(np.array([True, False, True, True, False])) == pytest.approx(2 / 3)
    assert structural.hit_rate(np.array([False, False])) == 1


@settings(max_examples=60)
@given(st.lists(st.integers(0, 4), min_size=1, max_size=30), st.data())
def test_the_shares_that_flip_add_up_to_the_flips(scores, data):
    ordered = np.sort(np.array(scores, dtype=float))[::-1]
    flips = data.draw(st.integers(0, len(scores)))
    shares = structural.flipped_share(ordered, flips, ordered)
    assert shares.sum() == pytest.approx(flips)
    assert (np.diff(shares) <= 1e-12).all()


def test_runs_follow_their_schema_and_each_is_a_condition(runs):
    validate(runs, SCHEMAS["minority_structural_runs"])
    assert len(summaries.structural(runs)) == len(runs)
