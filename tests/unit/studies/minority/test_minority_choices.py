"""A number of labels chosen without the audit: what the collective knows decides it, and nothing else."""

from __future__ import annotations

import numpy as np
import pytest
from minority_people import people
from sklearn.linear_model import LogisticRegression
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import StandardScaler

from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.minority import choices, members, summaries, sweep
from quorum.studies.minority.persons import Population, split

DESIGN = sweep.Design(["rb_prob", "random"], [0.2, 0.5], 0.5, [0, 0.1, 0.2, 0.4, 0.7, 1])
MEASURES = ["error", "eqod", "sp", "tpr_gap", "fpr_gap"]


@pytest.fixture(scope="module")
def found():
    return choices.run(people(1000), "d", "logistic_regression", 1, DESIGN)


@pytest.mark.slow
def test_every_choice_once_with_what_the_study_finds_at_that_number(found):
    tables.validate(found, SCHEMAS["minority_choice_runs"])
    assert found[["chosen_by", "method"]].apply(tuple, axis=1).tolist() == [
        ("nobody", "none"),
        ("own_rows", "rb_prob"),
        ("own_rows", "random"),
        ("score", "rb_prob"),
    ]
    size = members.expected(people(1000), 0.5, 0.3)
    for row in found[found.chosen_by != "nobody"].to_dict("records"):
        design = sweep.Design([row["method"]], [0.5], 0.5, [row["flips"] / size], known_rows=None)
        again = sweep.run(people(1000), "d", "logistic_regression", 1, design).iloc[0]
        assert again.flips == row["flips"] and again[MEASURES].tolist() == [row[name] for name in MEASURES]


def test_the_score_counts_who_is_likelier_good_than_not(found):
    population = people(1000)
    train, _ = split(population, 1, 0.3)
    features, label, group = population.features.to_numpy()[:, :3], population.label, population.group
    majority = train[group[train] == 0]
    ours = [row for row in members.joined(population, train, 0.5, 1) if label[row] == 0]
    model = make_pipeline(StandardScaler(), LogisticRegression()).fit(features[majority], label[majority])
    likely = int((model.predict_proba(features[ours])[:, 1] > 0.5).sum())
    assert 0 < likely < len(ours) and found.flips[found.chosen_by == "score"].item() == likely


def test_nobody_looks_at_the_audit_or_at_the_minority_outside_of_the_collective(found):
    population = people(1000)
    train, audit = split(population, 1, 0.3)
    inside = members.joined(population, train, 0.5, 1)
    unseen = np.setdiff1d(np.flatnonzero(population.group == 1), inside)
    features = population.features.copy()
    features.loc[np.union1d(unseen, audit), ["merit", "grade", "noise"]] += 3.0
    changed = Population(features, population.label, population.group, population.person)
    again = choices.run(changed, "d", "logistic_regression", 1, DESIGN)
    assert again.flips.tolist() == found.flips.tolist() and again.eqod.tolist() != found.eqod.tolist()


def test_a_collective_that_cannot_hold_anybody_out_changes_nothing(caplog):
    tiny = sweep.Design(["random"], [0.01], 0.01, [0, 1])
    found = choices.run(people(300), "d", "logistic_regression", 1, tiny)
    assert found.flips[found.chosen_by == "own_rows"].tolist() == [0] and "cannot split its rows" in caplog.text


def test_labels_are_counted_that_changed_and_not_that_were_wanted(found):
    assert (summaries.choices(found.assign(flipped=found.flipped - 1)).flips_mean.sum()) == (found.flipped - 1).sum()


def test_the_number_that_leaves_the_least_unequal_odds_in_the_rehearsal_is_taken(monkeypatch):
    """None, a fifth, 70% and all are rehearsed; a fifth is best, though others leave fewer errors or equal shares."""

    def run(population, dataset, learner, seed, design):
        found = ran(population, dataset, learner, seed, design)
        if design.alphas != [1.0]:
            return found
        # Half of the minority are members. In the rehearsal they are all of it, and change half of its labels at most.
        assert list(design.flips) == [0.5 * share for share in (0, 0.2, 0.7, 1)]
        part = found.flips / found.flips.max()
        return found.assign(eqod=(part - 0.2).abs(), error=part, sp=1 - part)

    ran = sweep.run
    monkeypatch.setattr(sweep, "run", run)
    found = choices.run(people(1000), "d", "logistic_regression", 1, DESIGN)
    size = members.expected(people(1000), 0.5, 0.3)
    assert found.flips[found.chosen_by == "own_rows"].to_numpy() == pytest.approx(np.full(2, 0.2 * size), abs=1)
