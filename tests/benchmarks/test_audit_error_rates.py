"""How often an audit of eight groups finds a gap that is not there, and misses one that is."""

import pytest
from group_model import Clinician, audit, read_suite

from quorum.checks.decision_verdict import FINDINGS, judge


@pytest.mark.parametrize("exact", [True, False], ids=["exact", "sampled"])
def test_error_rates(exact):
    suite = read_suite(8)

    def run(gaps, salt):
        return judge(suite, audit(suite, Clinician(gaps, exact=exact, salt=salt)), 0.1, 0.25)

    # An interval that excludes 0 counts, even if it is within the margin and the verdict is "treated alike".
    false = sum(any(each.whole["low"] > 0 or each.whole["high"] < 0 for each in run({}, salt)) for salt in range(200))
    found = [
        [each.whole["group"] for each in run({"Black": -0.15}, salt) if each.kind in FINDINGS]
        for salt in range(200, 230)
    ]
    hits = sum("Black" in groups for groups in found)
    print(f"\nfalse findings: {false} of 200; gap found: {hits} of 30, and in no other group: {found.count(['Black'])}")
    assert false <= 14 and hits >= 27
