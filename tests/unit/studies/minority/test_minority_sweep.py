"""One run against the plain way to do it: split, score and train anew for every condition."""

from __future__ import annotations

import numpy as np
import pytest
from minority_people import people
from sklearn.linear_model import LogisticRegression
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import StandardScaler

from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.minority import members, sweep
from quorum.studies.minority.learners import LEARNERS
from quorum.studies.minority.mitigations import MITIGATIONS
from quorum.studies.minority.persons import Population, split
from quorum.studies.minority.rates import measures
from quorum.studies.minority.scores import SCORES, rb_dist
from quorum.studies.minority.sweep import Design

METHODS = tuple(SCORES)
SHARES = [0, 0.1, 0.3, 0.6, 1]
DESIGN = Design(METHODS, alphas=[0.1, 0.5], at_alpha=0.5, flips=SHARES)
KEYS = ["method", "knowledge", "alpha", "flips"]


@pytest.fixture(scope="module")
def runs():
    return sweep.run(people(), "made_up", "logistic_regression", 1, DESIGN)


def test_every_condition_once(runs):
    tables.validate(runs, SCHEMAS["minority_runs"])
    assert not runs.duplicated(KEYS).any()
    shares = {0.1: [0, 1], 0.5: SHARES}
    counts = {a: members.flip_counts(people(), a, shares[a], 0.3).tolist() for a in (0.1, 0.5)}
    for method in METHODS:
        for alpha in (0.1, 0.5):
            mine = runs[(runs.method == method) & (runs.alpha == alpha) & (runs.knowledge == "all")]
            assert mine.flips.tolist() == counts[alpha]
    limited = runs[runs.knowledge == "10"]
    assert set(limited.method) == {"rb_prob", "rb_label", "rb_dist", "rb_label_fare", "rb_dist_fare"}
    assert set(limited.alpha) == {0.5}


@pytest.mark.parametrize("method", ["rb_dist", "rb_prob"])
def test_a_condition_is_what_the_plain_way_finds(runs, method):
    """Written out: members, their order, labels, one model."""
    population = people()
    train, audit = split(population, 1, 0.3)
    features, label, group = population.features.to_numpy(), population.label, population.group
    majority = train[group[train] == 0]
    every = train[(group[train] == 1) & (label[train] == 0)]
    without_group = features[:, :3]
    if method == "rb_dist":
        score = rb_dist(without_group[majority], label[majority], without_group[every], 10, 1)
    else:
        model = make_pipeline(StandardScaler(), LogisticRegression(tol=1e-10))
        score = model.fit(without_group[majority], label[majority]).predict_proba(without_group[every])[:, 1]
    joined = set(members.joined(population, train, 0.5, 1))
    ours = [row for row in members.in_order(every, score, 1) if row in joined]
    found = runs[(runs.method == method) & (runs.alpha == 0.5) & (runs.knowledge == "all")]
    assert len(found) == len(SHARES)
    for row in found.to_dict("records"):
        changed = label.copy()
        changed[ours[: row["flips"]]] = 1
        model = make_pipeline(StandardScaler(), LogisticRegression(tol=1e-10)).fit(features[train], changed[train])
        expected = measures(label[audit], model.predict(features[audit]), group[audit])
        assert {name: row[name] for name in expected} == expected
        assert row["flipped"] == min(row["flips"], len(ours))


@pytest.mark.slow
def test_no_flip_is_the_same_model_for_every_condition_and_the_baseline(runs):
    zero = runs[runs.flips == 0]
    assert len(zero) == 6 * 2 + 5
    assert (zero.drop(columns=[*KEYS, "flipped"]).drop_duplicates().shape[0]) == 1
    base = sweep.baselines(people(), "made_up", "logistic_regression", 1)
    none = base[base.mitigation == "none"].iloc[0]
    assert all(zero[name].iloc[0] == none[name] for name in ("error", "eqod", "sp", "tpr_gap", "fpr_gap"))


def test_equal_labels_are_trained_once(monkeypatch):
    trained = []
    learner = LEARNERS["logistic_regression"]

    def counted(seed, features):
        model = learner(seed)
        fit = model[-1].fit

        def counting(seen, label):
            trained.append(label.tobytes())
            return fit(seen, label)

        model[-1].fit = counting
        return model

    monkeypatch.setattr(sweep, "LEARNERS", {"counted": counted})
    found = sweep.run(
        people(),
        "made_up",
        "counted",
        1,
        Design(["rb_label", "rb_dist", "random"], [0.1, 0.5], 0.5, SHARES, known_rows=None),
    )
    assert len(trained) == len(set(trained)) < len(found)


@pytest.mark.slow
def test_a_run_repeats_itself_and_another_seed_is_another_run(runs):
    again = sweep.run(people(), "made_up", "logistic_regression", 1, DESIGN)
    assert again.equals(runs)
    other = sweep.run(people(), "made_up", "logistic_regression", 2, DESIGN)
    assert not np.array_equal(other.eqod, runs.eqod)
    assert other[KEYS].equals(runs[KEYS])


def test_without_knowledge_of_a_kind():
    """Known rows of one label, no feature but the sensitive one: documented as the seeded shuffle, never an error."""
    population = people(200)
    blind = Population(population.features[["group"]], population.label, population.group, population.person)
    found = sweep.run(blind, "blind", "logistic_regression", 1, Design(METHODS, [0.5], 0.5, SHARES, known_rows=1))
    by_method = found[found.method != "random"].groupby(["method", "knowledge"]).eqod.agg(tuple)
    assert by_method.nunique() == 1


@pytest.mark.slow
@pytest.mark.parametrize("learner", LEARNERS)
def test_baselines_of_both_learners(learner):
    found = sweep.baselines(people(300, 1), "made_up", learner, 3)
    tables.validate(found, SCHEMAS["minority_baseline_runs"])
    assert found.mitigation.tolist() == list(MITIGATIONS) and (found.seed == 3).all()


def test_a_costly_mitigation_can_run_at_its_strictest_only():
    names = ["none", "reweighing", "massaging"]
    found = sweep.baselines(people(300, 1), "made_up", "logistic_regression", 3, 0.3, names, [0.5, 0.1], ["massaging"])
    assert found.groupby("mitigation").tolerated.agg(list).to_dict() == {
        "none": [1],
        "reweighing": [0.5, 0.1],
        "massaging": [0.1],
    }
