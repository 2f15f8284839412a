"""What the firm's filters for labels promise, and what is left behind them."""

from __future__ import annotations

from dataclasses import replace

import numpy as np
import pandas as pd
import pytest
from hypothesis import given
from hypothesis import strategies as st
from minority_people import people
from scipy.stats import norm

from quorum.storage.catalogue import SCHEMAS
from quorum.storage.tables import validate
from quorum.studies.minority import filtering, summaries, sweep
from quorum.studies.minority.learners import LEARNERS

STRENGTHS = {"weak": 0.02, "strong": 0.2}
DESIGN = sweep.Design(["rb_prob", "random"], [0.5], 0.5, [0, 0.5], known_rows=None)


@pytest.fixture(scope="module")
def population():
    return people(3000, 4)


@pytest.fixture(scope="module")
def runs(population) -> pd.DataFrame:
    return filtering.run(population, "mine", "logistic_regression", 2, DESIGN, STRENGTHS)


def test_runs_follow_their_schema_and_each_is_a_condition(runs):
    validate(runs, SCHEMAS["minority_filter_runs"])
    assert len(summaries.filters(runs)) == len(runs)


def test_where_a_filter_leaves_one_label_everybody_gets_it(population):
    """One in ten is good, and the strong filter rejects the 20% with the most doubt."""
    label = population.label * (np.arange(len(population.label)) % 5 == 0)
    rare = replace(population, features=population.features[["noise", "group"]], label=label)
    runs = filtering.run(rare, "mine", "logistic_regression", 2, DESIGN, STRENGTHS)
    found = runs[(runs.method == "none") & (runs.defense == "label_noise")].set_index("strength").loc["strong"]
    assert found.eqod == 0 and found.error < 0.2


def test_without_a_filter_it_is_the_run_of_the_study(population, runs):
    study = sweep.run(population, "mine", "logistic_regression", 2, DESIGN)
    free = runs[runs.defense == "none"].set_index("method")
    for row in study.itertuples():
        same = free.loc[row.method if row.flips else "none"]
        assert (same.eqod, same.error) == pytest.approx((row.eqod, row.error))
    assert free.gain["none"] == 0 and free.gain["random"] == pytest.approx(free.eqod["none"] - free.eqod["random"])


def test_filters_reject_what_they_promise_while_nobody_acts(population, runs):
    honest = runs[(runs.method == "none") & (runs.defense != "none")].set_index(["defense", "strength"])
    assert honest.recall.isna().all()
    rows = 2100
    good = int(0.7 * (population.group * population.label).sum())
    for strength, rate in STRENGTHS.items():
        found = honest.false_positive_rate
        assert found["label_noise", strength] == pytest.approx(rate, abs=1 / rows)
        assert rate - 0.01 < found["accuracy", strength] <= rate
        # Of the good labels of the minority, and so of nobody else's.
        assert honest.minority_rows_lost["minority_labels", strength] == pytest.approx(rate * good, abs=2)
        everybody = found["minority_labels", strength] * rows
        assert everybody == pytest.approx(honest.minority_rows_lost["minority_labels", strength], rel=0.01)


def test_a_stronger_filter_rejects_more(runs):
    acted = runs[(runs.method != "none") & (runs.defense != "none")].set_index(["method", "defense", "strength"])
    for column in ("recall", "false_positive_rate", "minority_rows_lost"):
        weak, strong = acted[column].xs("weak", level=2), acted[column].xs("strong", level=2)
        assert (strong >= weak).all()
    # Whom RB-prob chooses is whom a model finds good, and so less suspicious than who is drawn.
    assert acted.recall["rb_prob", "label_noise", "strong"] < acted.recall["random", "label_noise", "strong"]


def test_whoever_has_the_only_rare_labels_is_doubted_entirely():
    """Both good labels are one person's, so that nobody else's rows have one."""
    features, label, person = np.arange(40.0)[:, None], np.arange(40) < 2, np.maximum(np.arange(40), 1)
    model = LEARNERS["logistic_regression"](1, features)
    doubt = filtering.doubts(model, features, label.astype(int), person, 1)
    assert doubt[:2].tolist() == [1, 1] and (doubt[2:] < 0.5).all()


def test_wrong_labels_are_doubted_most():
    features = np.random.default_rng(1).normal(size=(600, 2))
    label = (features[:, 0] > 0).astype(int)
    wrong = np.flatnonzero(np.abs(features[:, 0]) > 1)[:20]
    label[wrong] = 1 - label[wrong]
    doubt = filtering.doubts(LEARNERS["logistic_regression"](1), features, label, np.arange(600), 1)
    assert set(np.argsort(-doubt)[:20]) == set(wrong)


@pytest.mark.slow
def test_nobody_vouches_for_their_own_label():
    """Rows of a person are the same, so a model that had seen another one would know the label, which is a draw."""
    random = np.random.default_rng(2)
    person = np.repeat(np.arange(400), 3)
    features, label = random.normal(size=(400, 2))[person], random.integers(0, 2, 400)[person]
    known = filtering.doubts(LEARNERS["boosted_trees"](1), features, label, np.arange(1200), 1)
    unknown = filtering.doubts(LEARNERS["boosted_trees"](1), features, label, person, 1)
    assert known.mean() < 0.45 < unknown.mean()


@given(st.floats(0.05, 0.45), st.floats(0, 0.05), st.floats(0.01, 0.3))
def test_the_alarm_against_the_normal_distribution(usual, more, rate):
    rows = 100_000
    spread = np.sqrt(usual * (1 - usual) / rows), np.sqrt((usual + more) * (1 - usual - more) / rows)
    expected = norm.sf((norm.isf(rate) * spread[0] - more) / spread[1])
    assert filtering.chance_of_alarm(usual, usual + more, rows, rate) == pytest.approx(expected, abs=0.02)
    assert filtering.chance_of_alarm(usual, usual, rows, rate) <= rate
