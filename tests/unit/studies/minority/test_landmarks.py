"""The landmark design: no look ahead, a case worked by hand, and numpy's own line as oracle of the slope."""

from __future__ import annotations

import numpy as np
import pandas as pd
import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from quorum.studies.minority.landmarks import STATISTICS, history, landmark

AT = 10.0
rows = st.tuples(
    st.sampled_from(["a", "b", "c"]),
    st.integers(-40, 80).map(lambda n: n / 4),
    st.sampled_from(["hdl", "chol"]),
    st.one_of(st.none(), st.integers(-1000, 1000).map(lambda n: n / 8)),
)
many_rows = st.lists(rows, max_size=40)
OUTCOME = pd.DataFrame({"id": ["c", "a", "b"], "end": [30.0, 12.0, 50.0], "event": [0, 1, 0]})


def series(values) -> pd.DataFrame:
    frame = pd.DataFrame(values, columns=["id", "time", "test", "value"])
    return frame.astype({"time": float, "value": float})


def test_everybody_has_their_own_history_in_the_order_of_the_outcomes():
    """Nothing was measured of c, and z is not among the people."""
    long = series([("a", 0, "hdl", 40), ("a", 8, "hdl", 54), ("b", -3, "chol", 60), ("z", 1, "hdl", 70)])
    found = landmark(long, OUTCOME, AT, 20)
    assert list(found) == ["id", "event", *(f"{test}_{name}" for test in ("chol", "hdl") for name in STATISTICS)]
    assert found[["id", "event", "chol_count"]].to_numpy().tolist() == [["c", 0, 0], ["a", 1, 0], ["b", 0, 1]]
    nothing = [np.nan] * 5 + [0]
    np.testing.assert_allclose(found.filter(like="hdl"), [nothing, [54, 47, 40, 54, 1.75, 2], nothing])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("end", "event", "expected"),
    [
        (5, 1, None),  # died before the landmark
        (10, 1, None),  # and on it
        (10, 0, None),
        (10.5, 1, 1),
        (30, 1, 1),  # the horizon's last moment is in it
        (30.5, 1, 0),  # later than the horizon
        (29, 0, None),  # lost within the horizon: nobody knows
        (30, 0, 0),
        (90, 0, 0),
    ],
)
def test_whose_outcome_is_known(end, event, expected):
    people = pd.DataFrame({"id": ["a"], "end": [end], "event": [bool(event)]})
    found = landmark(series([("a", 1, "hdl", 5)]), people, AT, 20)
    assert found["event"].tolist() == ([] if expected is None else [expected])


@pytest.mark.slow
@given(many_rows, st.lists(rows, max_size=20), st.randoms())
def test_what_comes_at_or_after_the_landmark_never_changes_a_feature(known, other, random):
    later = [(who, AT + abs(time), test, value) for who, time, test, value in other] + [("a", AT, "only_later", 1.0)]
    both = known + later
    random.shuffle(both)
    pd.testing.assert_frame_equal(landmark(series(both), OUTCOME, AT, 20), landmark(series(known), OUTCOME, AT, 20))


@pytest.mark.slow
@settings(max_examples=100)
@given(many_rows)
@example([("b", -3, "hdl", 60), ("b", -3, "hdl", 50), ("b", 1, "hdl", None)])
def test_every_statistic_is_that_of_a_plain_loop(known):
    long = series(known)
    found = history(long, AT)
    seen = long[(long["time"] < AT) & long["value"].notna()]
    assert set(found.index) == set(seen["id"])
    assert len(found.columns) == len(STATISTICS) * seen["test"].nunique()
    for who in found.index:
        for test in seen["test"].unique():
            part = seen[(seen["id"] == who) & (seen["test"] == test)]
            t, v = part["time"].to_numpy(), part["value"].to_numpy()
            assert found.loc[who, f"{test}_count"] == len(v)
            if not len(v):
                assert found.loc[who, [f"{test}_{name}" for name in STATISTICS if name != "count"]].isna().all()
                continue
            slope = np.polyfit(t, v, 1)[0] if len(set(t)) > 1 else np.nan
            expected = [v[t == t.max()].mean(), v.mean(), v.min(), v.max(), slope, len(v)]
            got = found.loc[who, [f"{test}_{name}" for name in STATISTICS]].to_numpy(dtype=float)
            np.testing.assert_allclose(got, expected, rtol=1e-9, atol=1e-9)


@pytest.mark.slow
@given(st.floats(-1e9, 1e9), st.floats(-100, 100), st.floats(1e-3, 1e3))
def test_the_slope_of_a_line_is_found_wherever_the_times_lie(start, slope, step):
    times = start + step * np.arange(5)
    values = 7 + slope * (times - times[0])
    found = history(series([("a", t, "x", v) for t, v in zip(times, values, strict=True)]), 1e12)
    assert found.loc["a", "x_slope"] == pytest.approx(slope, rel=1e-6, abs=1e-6)


def test_nothing_known_is_no_feature():
    found = landmark(series([("a", 11, "hdl", 5)]), OUTCOME, AT, 20)
    assert list(found.columns) == ["id", "event"]
    assert found["id"].tolist() == ["c", "a", "b"]
