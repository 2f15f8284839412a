"""Signals end a run of the command, whichever process they reach, and the same command resumes it."""

import os
import signal
import subprocess
import sys
import time
from contextlib import suppress

import interruptions
import pytest
import runs

pytestmark = pytest.mark.workflow
COMMAND = [sys.executable, "-P", "-m", "quorum", "run", "results/probes.parquet"]


@pytest.mark.parametrize(
    ("number", "send", "times"),
    [(signal.SIGTERM, os.killpg, 500), (signal.SIGTERM, os.kill, 1), (signal.SIGINT, os.kill, 1)],
    ids=["many SIGTERMs to the group", "one SIGTERM to the command", "one SIGINT to the command"],
)
def test_a_run_with_an_endless_job_ends_and_resumes(unused, number, send, times):
    guard, job = unused / "scripts/quorum/workflow/jobs/termination.py", unused / "scripts/bargaining/write_probes.py"
    guard.write_text(guard.read_text().replace("GRACE_SECONDS = 20", "GRACE_SECONDS = 1"))
    # The job hangs in its first run only.
    hang = "import os, time\nif not os.path.exists('started'):\n    os.mkdir('started')\n    time.sleep(600)\n"
    job.write_text(job.read_text() + hang)
    options = {"cwd": unused, "env": runs.environment(PYTHONPATH=str(unused / "scripts")), "text": True}
    with subprocess.Popen(COMMAND, **options, stderr=subprocess.PIPE, start_new_session=True) as process:
        try:
            while not (unused / "started").exists() and process.poll() is None:
                time.sleep(0.05)
            for _ in range(times):
                send(process.pid, number)
                time.sleep(0.0002)
            _, said = process.communicate(timeout=60)
            assert interruptions.silence(process.pid, time.monotonic()) < interruptions.SILENT_WITHIN
        finally:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
    assert process.returncode and "Traceback" not in said, said
    assert times > 1 or "The same command resumes" in said
    resumed = subprocess.run(COMMAND, **options, capture_output=True, check=False)
    assert resumed.returncode == 0 and "Done: results/probes.parquet" in resumed.stdout, resumed.stderr
