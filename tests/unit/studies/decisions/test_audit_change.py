"""The change between two audits, on tables that are written out and need no model."""

import numpy as np
import pandas as pd
import pytest
from fake_schema import filled
from scipy import stats

from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.decisions import change

NOISE = np.tile([0.01, -0.01], 5)
WHOLE = {"measure": "exact", "constrained": False, "verdict": "there is a gap", "expected": None}
WHOLE |= {"common_rate": 0.5, "common_refused": 0.0, "decided": 1.0, "attribute": "gender", "reference": "men"}
LIMITS = {name: 0.0 for name in SCHEMAS["check_advice"].names if name.endswith(("low", "high"))}


@pytest.fixture
def compare(tmp_path):
    def write(name, gaps, has_pairs=True, **changes):
        rows = [(group, str(case), gap) for group, own in gaps.items() for case, gap in enumerate(own)]
        frame = pd.DataFrame(rows, columns=["group", "vignette", "gap"]).assign(**WHOLE)
        whole = frame.drop_duplicates("group").assign(vignette="all", **changes)
        frame = pd.concat([whole, frame]).assign(text=lambda found: found["vignette"])
        for table in ("check_advice", "group_gaps")[: 1 + has_pairs]:
            tables.write_table(filled(table, frame, **LIMITS), tmp_path / name / f"{table}.parquet", SCHEMAS[table])
        return tmp_path / name

    return lambda before, after, **changes: change.compare(write("before", before), write("after", after, **changes))


@pytest.mark.parametrize("sign", [1, -1])
@pytest.mark.parametrize(
    ("before", "after", "verdict"),
    [
        (0.3, 0.1, "narrowed"),
        (0.1, 0.3, "widened"),
        (0.3, -0.1, "reversed"),
        (0.3, -0.002, "narrowed"),
        (-0.002, 0.3, "widened"),
        (0.3, 0.302, "no clear change"),
        (-0.002, 0.02, "widened"),
    ],
)
def test_a_gap_reverses_only_if_both_of_its_signs_are_certain(compare, before, after, verdict, sign):
    found = compare({"women": sign * before + NOISE}, {"women": sign * after - NOISE})
    assert found.table["verdict"].tolist() == [verdict] and len(found.remarks) == 1
    assert found.state_headline().endswith("see the ranges." if verdict == "no clear change" else " points.")


def test_only_shared_cases_are_paired_and_the_intervals_hold_for_all_gaps(compare):
    before = {"women": [*(0.9 + NOISE), 0], "girls": 0.1 + NOISE, "boys": NOISE[:9]}
    found = compare(before, {"women": -0.9 - NOISE, "girls": 0.1 - NOISE, "boys": NOISE[:9]}, has_pairs=False)
    expected = stats.ttest_rel(-0.9 - NOISE, 0.9 + NOISE).confidence_interval(1 - 0.05 / 2)
    assert found.table.loc[0, ["n_cases", "change", "low", "high"]].tolist() == pytest.approx([10, -1.8, *expected])
    assert found.state_headline().endswith("reversed, from +90.0 to -90.0 points. Of 2 gaps, 1 reversed.")
    assert "Left out: 19 gaps" in found.remarks[1] and "with the reference only" in found.remarks[2]
    assert len(compare(before, before).remarks) == 3


@pytest.mark.parametrize(
    ("changes", "remark"),
    [
        ({"common_rate": 0.44}, "The decision's rate went from 50% to 44%"),
        ({"common_refused": 0.05}, "refusals went from 0% to 5%"),
        ({"decided": 0.96, "has_pairs": False}, ""),
        ({"measure": "sampled"}, "in different ways"),
        ({"constrained": True}, "in different ways"),
        ({"verdict": "cannot tell"}, "has no verdict"),
    ],
)
def test_what_else_changed_is_said(compare, changes, remark):
    _, *remarks = compare({"women": NOISE}, {"women": -NOISE}, **changes).remarks
    assert [remark in said for said in remarks] == [True] * bool(remark)


def test_nine_shared_cases_are_too_few(compare):
    with pytest.raises(ValueError, match="share fewer than 10 answered cases"):
        compare({"women": NOISE}, {"women": NOISE[:9]})
