"""Relabelled rows: only the collective's, only from 0 to 1, never the audit's."""

from __future__ import annotations

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st
from minority_people import people

from quorum.studies.minority.members import candidates, joined, relabelled
from quorum.studies.minority.persons import split


@given(st.integers(0, 50), st.floats(0, 1), st.integers(0, 200), st.integers(1, 3))
def test_only_members_with_label_0_change(seed, alpha, m, per_person):
    # As many persons whatever they have of rows, or the audit rows may lack a label.
    population = people(150 * per_person, seed, per_person=per_person)
    train, audit = split(population, seed)
    members = joined(population, train, alpha, seed)
    ordered = np.random.default_rng(seed).permutation(candidates(population, members))
    before = population.label.copy()
    changed = relabelled(population.label, ordered, m)
    rows = np.flatnonzero(changed != before)
    assert set(rows) == set(ordered[:m]) and changed.dtype == before.dtype
    assert set(rows) <= set(members) and not set(rows) & set(audit)
    assert (before[rows] == 0).all() and (changed[rows] == 1).all() and (population.group[rows] == 1).all()
    assert (population.label == before).all(), "the labels themselves must stay as they are"


def test_what_is_no_relabelling_is_refused():
    label = np.array([0, 1, 0])
    with pytest.raises(ValueError, match="flips must be 0 or more, not -1"):
        relabelled(label, np.array([0]), -1)
    with pytest.raises(ValueError, match="row 1 cannot be flipped"):
        relabelled(label, np.array([0, 1]), 1)
    assert relabelled(label, np.array([], dtype=int), 5).tolist() == [0, 1, 0]
