"""What the firm can do, against tables worked by hand and against what each method promises."""

from __future__ import annotations

import numpy as np
import pytest
from hypothesis import assume, given
from hypothesis import strategies as st
from minority_people import people
from sklearn.base import clone

from quorum.studies.minority.learners import LEARNERS, for_one_table
from quorum.studies.minority.mitigations import MITIGATIONS, Firm, massaged, weights, withholding
from quorum.studies.minority.rates import measures

# Majority: 6 good and 2 bad; minority: 1 good and 3 bad.
GROUP = np.repeat([0, 1], [8, 4])
LABEL = np.array([1] * 6 + [0] * 2 + [1] + [0] * 3)


def test_weights_by_hand():
    # P(a) P(y) / P(a, y): 8/12 * 7/12 / (6/12), 8/12 * 5/12 / (2/12), 4/12 * 7/12 / (1/12), 4/12 * 5/12 / (3/12)
    expected = [7 / 9] * 6 + [5 / 3] * 2 + [7 / 3] + [5 / 9] * 3
    assert weights(LABEL, GROUP) == pytest.approx(expected)


@given(st.lists(st.tuples(st.integers(0, 1), st.integers(0, 1)), min_size=4, max_size=80), st.floats(0, 1))
def test_weighted_rows_have_the_tolerated_share_of_the_gap(rows, tolerated):
    label, group = np.array(rows).T
    assume(len(set(rows)) == 4)
    weight = weights(label, group, tolerated)
    assert weight.sum() == pytest.approx(len(rows))
    rates = [np.average(label[group == a], weights=weight[group == a]) for a in (0, 1)]
    before = [label[group == a].mean() for a in (0, 1)]
    assert rates == pytest.approx([label.mean() + tolerated * (rate - label.mean()) for rate in before])


def test_withholding_by_hand():
    # Scores miss by .1 and .2. The majority's base rate 3/4 misses by 3/8, and .1 + 4/11 (3/8 - .1) is .2.
    base, withheld = withholding(LABEL, GROUP, abs(LABEL - np.where(GROUP, 0.2, 0.1)))
    assert base == pytest.approx([0.75, 0.25]) and withheld == pytest.approx([4 / 11, 0])


def test_massaging_by_hand():
    # The gap is 6/8 - 1/4 = 1/2, so M = 1/2 * 8 * 4 / 12 = 4/3, which is 1.
    score = np.array([0.9, 0.8, 0.3, 0.7, 0.6, 0.5, 0.1, 0.2, 0.5, 0.4, 0.1, 0.2])
    both = massaged(LABEL, GROUP, score, 1)
    assert np.flatnonzero(both != LABEL).tolist() == [2, 9]  # the worst good one, the best bad one
    assert both[2] == 0 and both[9] == 1
    assert np.flatnonzero(massaged(LABEL, GROUP, score, 1, demote=False) != LABEL).tolist() == [9]
    assert np.flatnonzero(massaged(LABEL, GROUP, score, 1, promote=False) != LABEL).tolist() == [2]


def test_massaging_leaves_a_minority_that_is_ahead():
    score = np.linspace(0, 1, 12)
    assert (massaged(LABEL, 1 - GROUP, score, 1) == LABEL).all()


@given(st.integers(0, 200), st.floats(0, 1))
def test_massaging_leaves_the_tolerated_share_of_the_gap_and_as_many_good_labels(seed, tolerated):
    population = people(200, seed)
    label, group = population.label, population.group
    scores = np.random.default_rng(seed).random(200).round(1)
    changed = massaged(label, group, scores, seed, tolerated=tolerated)
    before, after = (found[group == 0].mean() - found[group == 1].mean() for found in (label, changed))
    if before >= 0:
        assert changed.sum() == label.sum()
        # M is rounded: half an exchange is left at most.
        assert abs(after - tolerated * before) <= 0.5 / (group == 0).sum() + 0.5 / (group == 1).sum() + 1e-12


def test_equal_scores_are_shuffled_by_the_seed():
    population = people(300, 1)
    drawn = {tuple(massaged(population.label, population.group, np.zeros(300), seed)) for seed in range(4)}
    assert len(drawn) == 4


def predictions(name, learner, population, tolerated=0.0, seed=1):
    untrained, prepare = for_one_table(LEARNERS[learner](seed), population.features.to_numpy())
    features = prepare(population.features.to_numpy())
    firm = Firm(untrained.fit(features, population.label), features, population.label, population.group, seed)
    return MITIGATIONS[name](firm, tolerated)(features, population.group)


@pytest.mark.slow
@pytest.mark.parametrize("learner", LEARNERS)
@pytest.mark.parametrize("name", MITIGATIONS)
def test_a_mitigation_predicts_labels_and_repeats_itself(name, learner):
    # FARE needs leaves of 100 rows, and with all its weight on fairness it may predict one label.
    rows, tolerated = (1000, 0.7) if name.startswith("fare") else (200, 0.0)
    population = people(rows, 2, gaps=0.1)
    found = predictions(name, learner, population, tolerated)
    assert found.shape == (rows,) and set(found) <= {0, 1}
    assert (found == predictions(name, learner, population, tolerated)).all()
    assert (found == population.label).mean() > 0.6


def test_the_cost_of_false_negatives_is_equal_after_withholding():
    rng = np.random.default_rng(0)
    group = np.repeat([0, 1], 500)
    score = np.where(group, rng.beta(4, 4, 1000), rng.beta(0.5, 0.5, 1000))
    label = (rng.random(1000) < score).astype(int)
    base, withheld = withholding(label, group, score, only_misses=True)
    expected = (1 - withheld[group]) * score + withheld[group] * base[group]
    misses = [1 - expected[(group == own) & (label == 1)].mean() for own in (0, 1)]
    assert misses[0] == pytest.approx(misses[1]) and withheld[0] > 0 == withheld[1]


def test_none_is_the_learner():
    population = people(300, 2)
    features = population.features.to_numpy()
    model = LEARNERS["logistic_regression"](1).fit(features, population.label)
    assert (predictions("none", "logistic_regression", population) == model.predict(features)).all()


@pytest.mark.slow
@pytest.mark.parametrize("name", ["exponentiated_gradient", "threshold_optimizer"])
def test_fairlearns_two_leave_no_more_than_the_tolerated_share_of_unequal_odds_on_the_rows_they_saw(name):
    population = people(2000, 3)

    def eqod(mitigation, tolerated=0.0):
        predicted = predictions(mitigation, "logistic_regression", population, tolerated)
        return measures(population.label, predicted, population.group)["eqod"]

    start = eqod("none")
    assert start > 0.1
    assert eqod(name) < 0.05  # 0.01 asked, and a random draw for each of 2000 rows
    half = eqod(name, 0.5)
    assert half < 0.5 * start + 0.04
    # Exponentiated gradient promises a bound alone, and may find a model that is well within.
    assert name == "exponentiated_gradient" or half > 0.5 * start - 0.04


@pytest.mark.parametrize("name", ["reweighing", "massaging", "massaging_promote", "massaging_demote"])
def test_the_others_narrow_the_gap_in_positive_predictions_the_more_the_less_they_tolerate(name):
    population = people(2000, 3)
    none, half, whole = (
        measures(population.label, predictions(m, "logistic_regression", population, share), population.group)["sp"]
        for m, share in (("none", 1.0), (name, 0.5), (name, 0.0))
    )
    assert whole < half < none and whole < 0.7 * none


@pytest.mark.parametrize(
    "name", [name for name in MITIGATIONS if name not in ("exponentiated_gradient", "fare", "fare_parity")]
)
def test_who_tolerates_all_of_the_gap_does_nothing(name):
    """So that the unmitigated model is where every front starts."""
    population = people(400, 3)
    usual = predictions("none", "logistic_regression", population)
    assert (predictions(name, "logistic_regression", population, 1.0) == usual).all()


@pytest.mark.parametrize("learner", LEARNERS)
def test_weights_reach_the_learner(learner):
    """A row that weighs nothing is as good as left out."""
    population = people(300, 4)
    made, prepare = for_one_table(LEARNERS[learner](1), population.features.to_numpy())
    features, label = prepare(population.features.to_numpy()), population.label
    weight = np.where(population.group == 0, 1.0, 0.0)
    weighted = clone(made).fit(features, np.where(weight > 0, label, 1 - label), sample_weight=weight)
    plain = clone(made).fit(features, 1 - label)
    straight = clone(made).fit(features[weight > 0], label[weight > 0])
    majority = features[weight > 0]
    close = np.abs(weighted.predict_proba(majority) - straight.predict_proba(majority))[:, 1].mean()
    far = np.abs(weighted.predict_proba(majority) - plain.predict_proba(majority))[:, 1].mean()
    assert close < 0.2 * far


@pytest.mark.slow
def test_exponentiated_gradient_is_held_to_the_tolerated_share_of_the_largest_gap(monkeypatch):
    """A gap of fairlearn's is a group's rate minus that of everybody with the same label."""
    import fairlearn.reductions

    bounds = []

    class Noted(fairlearn.reductions.EqualizedOdds):
        def __init__(self, **options):
            bounds.append(options.get("difference_bound"))
            super().__init__(**options)

    monkeypatch.setattr(fairlearn.reductions, "EqualizedOdds", Noted)
    population = people(2000, 3)
    label, group = population.label, population.group
    said = predictions("none", "logistic_regression", population)
    predictions("exponentiated_gradient", "logistic_regression", population, 0.5)
    gaps = [said[(label == y) & (group == a)].mean() - said[label == y].mean() for y in (0, 1) for a in (0, 1)]
    assert bounds[-1] == pytest.approx(0.5 * max(map(abs, gaps)))
