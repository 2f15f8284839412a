"""A failed cluster job shows the line of its log that explains it."""

import pytest

from quorum.command.failures import Failure

TMPDIR = "slurmstepd: error: Unable to create TMPDIR [/scratch/1]: Permission denied\n"
EXIT = "srun: error: node1: task 0: Exited with exit code 1\n"


@pytest.mark.parametrize(
    "cause",
    [
        "slurmstepd: error: Detected 1 oom_kill event in StepId=7.0",
        "[2026-01-02T03:04:05.678] error: *** JOB 7 ON node1 CANCELLED AT 03:04 DUE TO TIME LIMIT ***",
        "srun: fatal: cpus-per-task set by two different environment variables",
        "srun: error: Unable to create step for job 7: More processors requested than permitted",
    ],
)
def test_a_harmless_error_does_not_hide_the_cause(tmp_path, cause):
    (tmp_path / "log").write_text(f"{TMPDIR}{EXIT}{cause}\n{EXIT}")
    assert Failure(frozenset(), ["a"], "", "FAILED", tmp_path / "log").explain()[1] == f"Its log says: {cause}"


def test_a_harmless_error_is_not_given_as_the_cause(tmp_path):
    (tmp_path / "log").write_text(TMPDIR)
    assert Failure(frozenset(), ["a"], "", "FAILED", tmp_path / "log").explain() == ["error: FAILED"]
