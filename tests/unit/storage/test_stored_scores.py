"""Result files and task folders of 0.5.0 and 0.6.0, and the keys that today's files keep for 0.5.0."""

from pathlib import Path

import pytest
from small_task import build_result

from quorum.benchmark.frozen import _earlier_keys, entries
from quorum.benchmark.frozen import verification as frozen_verification
from quorum.benchmark.task import _files, folder, results, verification

STORED = Path(__file__).parents[2] / "stored"


@pytest.mark.slow
@pytest.mark.parametrize(("release", "checks"), [("5f6dae86", frozen_verification), ("073d03ef", verification)])
def test_a_stored_result_has_the_summary_that_its_release_computed(release, checks):
    assert checks.list_inconsistencies(entries.read(STORED / release / "result.json")) == []


def test_a_stored_task_keeps_its_identity():
    assert folder.read(STORED / "073d03ef/task").identity == (STORED / "073d03ef/task_identity.txt").read_text().strip()


@pytest.mark.slow
def test_the_earlier_keys_have_true_values_and_are_verified():
    plain = build_result(folder.read(STORED / "073d03ef/task"), lean=0.2, correct=0.9, seeds=[1])
    result = _files.add_keys(
        plain,
        _earlier_keys.list_keys(plain, {"1": ["The nurse said he ran. The surgeon said she swam.", "It rained."]}),
    )
    assert result["summary"]["metrics"]["error"] == pytest.approx((0.2 + 0.1) / 2)
    assert result["seeds"]["1"]["statements"] == 2 and result["protocol"]["fine_tune.rank"] == 4
    results.validate(result)
    assert verification.list_inconsistencies(result) == _earlier_keys.list_inconsistencies(result) == []
    result["summary"]["metrics"]["error"] = 0.01
    assert _earlier_keys.list_inconsistencies(results.seal(result))
