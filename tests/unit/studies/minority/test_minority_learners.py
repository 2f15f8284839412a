"""Both learners behind one interface."""

from __future__ import annotations

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from hypothesis.extra import numpy as arrays
from minority_people import people
from sklearn.base import clone
from sklearn.linear_model import LogisticRegression

from quorum.studies.minority.bins import MOST_BINS, Bins
from quorum.studies.minority.learners import LEARNERS, for_cells, for_one_table


@pytest.mark.parametrize("learner", LEARNERS)
def test_a_learner_learns_repeats_itself_and_takes_gaps(learner):
    population = people(800, 1, gaps=0.2)
    features, label = population.features.to_numpy(), population.label
    first, second = (LEARNERS[learner](7).fit(features[:500], label[:500]) for _ in range(2))
    assert first.predict_proba(features).tobytes() == second.predict_proba(features).tobytes()
    predicted = first.predict(features[500:])
    assert set(predicted) <= {0, 1} and (predicted == label[500:]).mean() > 0.65
    assert first.predict_proba(features).shape == (800, 2) and first.classes_.tolist() == [0, 1]


@pytest.mark.slow
@pytest.mark.parametrize("learner", LEARNERS)
def test_a_learner_for_one_table_learns_other_labels_as_a_new_one_does(learner):
    population = people(600, 2, gaps=0.1)
    features, label = population.features.to_numpy(), population.label
    model, prepare = for_one_table(LEARNERS[learner](5, features[:400]), features[:400])
    for changed in (label, np.where(np.arange(600) % 7 == 0, 1, label), label):
        ours = model.fit(prepare(features[:400]), changed[:400]).predict_proba(prepare(features[400:]))
        alone = LEARNERS[learner](5, features[:400]).fit(features[:400], changed[:400]).predict_proba(features[400:])
        np.testing.assert_allclose(ours, alone, rtol=0, atol=0 if learner.endswith("boosted_trees") else 1e-6)
        assert ((ours > 0.5) == (alone > 0.5)).all()


def test_the_regression_does_not_depend_on_where_it_starts():
    """The optimum is one; a slow solver that starts at 0 finds the same."""
    population = people(600, 2)
    features, label = population.features.to_numpy(), population.label
    ours = LEARNERS["logistic_regression"](1).fit(features, label)
    prepared = ours[:-1].transform(features)
    again = ours[-1].set_params(warm_start=True).fit(prepared, 1 - label).fit(prepared, label)
    slow = LogisticRegression(solver="lbfgs", tol=1e-12, max_iter=10_000).fit(prepared, label)
    expected = pytest.approx(slow.predict_proba(prepared)[:, 1], abs=1e-6)
    assert ours.predict_proba(features)[:, 1] == expected and again.predict_proba(prepared)[:, 1] == expected


tables = arrays.arrays(
    np.float64,
    st.tuples(st.integers(40, 120), st.integers(1, 4)),
    elements=st.one_of(st.integers(-3, 3).map(float), st.floats(-1e3, 1e3), st.just(np.nan)),
)


@pytest.mark.slow
@given(features=tables, data=st.data())
@settings(max_examples=40)
def test_who_names_the_features_gets_the_same_trees(features, data):
    label = np.arange(len(features)) % data.draw(st.integers(2, 5)) == 0
    plain, told = (LEARNERS["boosted_trees"](1, *named).fit(features, label) for named in ((), (features,)))
    others = data.draw(tables.filter(lambda found: found.shape[1] == features.shape[1]) | st.just(features[::-1]))
    assert told.predict_proba(others).tobytes() == plain.predict_proba(others).tobytes()


@pytest.mark.parametrize(("values", "bins"), [(1, 2), (30, 30), (127, 127), (4000, 127)])
def test_a_histogram_has_as_many_bins_as_a_feature_has_values(values, bins):
    features = np.column_stack([np.zeros(4000), np.arange(4000.0) % values])
    assert LEARNERS["boosted_trees"](1, features)[-1].max_bins == bins


def test_trees_leave_large_tables_to_others_if_there_are_any():
    learners = ["boosted_trees", "logistic_regression", "blind_boosted_trees"]
    assert for_cells(learners, 1000, 1000) == learners
    assert for_cells(learners, 1001, 1000) == ["logistic_regression"]
    assert for_cells(learners[:1], 1001, 1000) == learners[:1]


@pytest.mark.slow
@given(features=tables)
def test_trees_see_what_scikit_learns_own_bins_would_show_them(features):
    """With no more values than bins, a tree grown on the numbers of the bins is the one grown on the values."""
    label = np.arange(len(features)) % 3 == 0
    model = LEARNERS["boosted_trees"](1)
    alone = clone(model[-1]).fit(features, label)
    assert model.fit(features, label).predict_proba(features).tobytes() == alone.predict_proba(features).tobytes()


def test_many_values_share_bins_of_about_equal_size():
    column = np.random.default_rng(1).normal(size=(5000, 1))
    codes = Bins().fit(column).transform(np.vstack([column, [[np.nan]]]))
    assert np.isnan(codes[-1, 0]) and (np.diff(codes[:-1][np.argsort(column[:, 0]), 0]) >= 0).all()
    sizes = np.unique(codes[:-1], return_counts=True)[1]
    assert len(sizes) == MOST_BINS and sizes.max() - sizes.min() <= 2


def test_a_feature_without_any_value_does_not_stop_the_regression():
    features = np.column_stack([np.arange(20.0), np.full(20, np.nan)])
    model = LEARNERS["logistic_regression"](1).fit(features, (np.arange(20) > 9).astype(int))
    assert (model.predict(features) == (np.arange(20) > 9)).all()
