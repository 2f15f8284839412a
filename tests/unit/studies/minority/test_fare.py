"""FARE's tree against a worked example, an exhaustive search and scikit-learn's tree."""

from itertools import combinations

import numpy as np
import pytest
from sklearn.base import clone
from sklearn.ensemble import HistGradientBoostingClassifier
from sklearn.linear_model import LogisticRegression
from sklearn.tree import DecisionTreeClassifier

from quorum.studies.minority import fare
from quorum.studies.minority.mitigations import MITIGATIONS, Firm
from quorum.studies.minority.rates import measures
from quorum.studies.minority.scores import SCORES, View, rb_dist, rb_label


def draw(rows, seed=0):
    """Column 0 predicts the label through the group, and column 1 predicts it independently of the group."""
    rng = np.random.default_rng(seed)
    group, merit = rng.integers(0, 2, rows), rng.normal(size=rows)
    label = (merit + 2 * (0.5 - group) + rng.normal(size=rows) > 0).astype(int)
    return np.column_stack([group + 0.2 * rng.normal(size=rows), merit]), label, group


def criterion(label, group, gamma):
    def gini(values):
        return 2 * values.mean() * (1 - values.mean())

    mixing = sum((label == value).mean() * gini(group[label == value]) for value in set(label))
    return len(label) * ((1 - gamma) * gini(label) + gamma * (0.5 - mixing))


def test_the_criterion_for_parity_ignores_the_label_in_its_fairness_term():
    # The label is the group, so each label has one group, while both groups are equally common.
    counts = np.array([[4, 0], [0, 4]])
    assert (fare.compute_fair_gini(counts, 1, for_parity=True), fare.compute_fair_gini(counts, 1)) == (0, 4)


def test_the_criterion_on_a_worked_example():
    # Label 0: 3 + 1 rows, with a group impurity of 3/8. Label 1: 2 + 2 rows, with 1/2. The label's impurity is 1/2.
    assert fare.compute_fair_gini(np.array([[3, 1], [2, 2]]), 0.25) == pytest.approx(8 * (0.75 / 2 + 0.25 / 16))


@pytest.mark.parametrize("gamma", [0, 0.3, 0.8])
def test_every_split_is_the_best_of_an_exhaustive_search(gamma):
    features, label, group = draw(150)
    leaves = [np.arange(150)]
    for _ in range(4):
        options = []
        for at, rows in enumerate(leaves):
            for column in features[rows].T:
                for cut in np.sort(column)[9:-10]:
                    parts = rows[column <= cut], rows[column > cut]
                    after = sum(criterion(label[part], group[part], gamma) for part in parts)
                    options.append((criterion(label[rows], group[rows], gamma) - after, at, parts))
        gain, at, parts = max(options, key=lambda option: option[0])
        if gain > 1e-9:
            leaves[at : at + 1] = parts
    encoder = fare.Encoder(features, label, group, gamma, 5, 10)
    found = encoder.find_leaves(features)
    assert {frozenset(np.flatnonzero(found == leaf)) for leaf in set(found)} == set(map(frozenset, leaves))
    for rows in leaves:
        assert encoder.transform(features[rows]) == pytest.approx(np.tile(np.median(features[rows], 0), (len(rows), 1)))


def test_without_fairness_it_is_an_ordinary_tree():
    features, label, group = draw(2000)
    ours = fare.Encoder(features, label, group, 0, 12, 20).find_leaves(features)
    theirs = DecisionTreeClassifier(max_leaf_nodes=12, min_samples_leaf=20).fit(features, label).apply(features)
    assert len(set(ours)) == len(set(theirs)) == len(set(zip(ours, theirs, strict=True))) == 12


def test_indicator_columns_are_split_as_one_category():
    rng = np.random.default_rng(1)
    level, group = rng.integers(0, 6, 900), rng.integers(0, 2, 900)
    label = (rng.random(900) < np.array([0.9, 0.1, 0.8, 0.2, 0.3, 0.7])[level]).astype(int)
    features = np.column_stack([rng.normal(size=900), np.eye(6)[level] * 3 - 1, group])
    assert fare.group_indicators(features) == [[0], [1, 2, 3, 4, 5, 6], [7]]
    sides = [np.isin(level, chosen) for size in (1, 2, 3) for chosen in combinations(range(6), size)]
    best = min(sides, key=lambda side: sum(criterion(label[part], group[part], 0) for part in (side, ~side)))
    encoder = fare.Encoder(features, label, group, 0, 2, 10)
    assert len(set(zip(encoder.find_leaves(features), best, strict=True))) == 2
    commonest = np.bincount(level[best]).argmax()
    assert encoder.transform(features[best])[0, 1:7].tolist() == (np.eye(6)[commonest] * 3 - 1).tolist()


def test_quantiles_of_the_group_take_turns():
    # Per level (share of label 1, share of the minority): (.2, .1), (.4, .2), (.1, .8), (.3, .9).
    shares = [(2, 1), (4, 2), (1, 8), (3, 9)]
    counts = np.array([np.outer([10 - label, label], [10 - group, group]) for label, group in shares])
    assert [order.tolist() for order in fare.order_levels(counts)] == [[2, 0, 3, 1], [0, 2, 1, 3], [0, 1, 2, 3]]


def test_missing_values_count_as_the_median():
    features, label, group = draw(400)
    features[::7, 1] = np.nan
    filled = np.where(np.isnan(features), np.nanmedian(features[:, 1]), features)
    with_gaps, without = (fare.Encoder(each, label, group, 0.3, 6, 20).transform(each) for each in (features, filled))
    assert (with_gaps == without).all()


def test_the_firm_trades_error_for_equalized_odds():
    (features, label, group), (others, truth, groups) = draw(6000), draw(6000, seed=1)
    firm = Firm(LogisticRegression().fit(features, label), features, label, group, 1)
    fair, loose = (measures(truth, MITIGATIONS["fare"](firm, share)(others, groups), groups) for share in (0.5, 0.99))
    assert fair["eqod"] < loose["eqod"] / 2 and loose["error"] < fair["error"] < 0.4


@pytest.mark.parametrize("learner", [LogisticRegression(tol=1e-8), HistGradientBoostingClassifier(max_iter=10)])
def test_the_weighted_leaves_teach_what_all_rows_do(learner):
    (features, label, group), (others, _, groups) = draw(3000), draw(1000, seed=1)
    encode = fare.Encoder(features, label, group, 0.4).transform
    expected = clone(learner).fit(encode(features), label).predict(encode(others))
    found = MITIGATIONS["fare"](Firm(learner, features, label, group, 1), 0.6)(others, groups)
    assert len(set(expected)) == 2 and (found == expected).all()


@pytest.mark.parametrize("score", [rb_label, rb_dist])
def test_the_collective_finds_neighbours_among_the_representations(score):
    features, label, group = draw(3000)
    known, candidates = features[group == 0], features[(group == 1) & (label == 0)]
    view = View(known, label[group == 0], candidates, 50, 1, None, (features[group == 1], label[group == 1]))
    encode = fare.Encoder(features, label, group, 0.3).transform
    expected = score(encode(known), view.label, encode(candidates), 50, 1)
    assert len(set(expected)) > 2 and SCORES[f"{score.__name__}_fare"](view) == pytest.approx(expected)
