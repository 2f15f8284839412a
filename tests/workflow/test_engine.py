"""Snakemake's undocumented objects behave as quorum.jobs.engine expects, and a run survives if they do not."""

import re
import subprocess
import sys
from pathlib import Path

import pytest
import runs

pytestmark = pytest.mark.workflow
TARGET = "results/probes.parquet"


def test_a_run_shows_its_estimate_and_its_outputs_without_a_warning(unused):
    done = runs.run(unused, TARGET)
    assert done.returncode == 0 and "warning" not in done.stdout, done.stdout
    assert re.search(r"^1 job, about .* on 2 cores", done.stdout, re.MULTILINE)
    assert f"Results: {TARGET}" in done.stdout


def test_a_run_finishes_if_the_optional_internals_are_gone(unused):
    engine = unused / "scripts" / "quorum" / "jobs" / "engine.py"
    renamed = re.sub(r"\.(dag|scheduler|_set_name)\b", r".former_\1", engine.read_text(encoding="utf-8"))
    engine.write_text(renamed, encoding="utf-8")
    done = runs.run(unused, TARGET)
    assert done.returncode == 0 and (unused / TARGET).is_file(), done.stdout
    assert len(set(re.findall(r"warning: (.*) failed \(AttributeError", done.stdout))) == 6


@pytest.mark.parametrize("lock", ["_lock", "_open_jobs._cond"])
def test_sigterm_is_handled_while_the_scheduler_holds_its_lock(unused, lock):
    with (unused / "Snakefile").open("a", encoding="utf-8") as snakefile:
        snakefile.write(
            f"\nimport signal\n\nonsuccess:\n    with workflow.scheduler.{lock}:\n"
            "        signal.raise_signal(signal.SIGTERM)\n        signal.raise_signal(signal.SIGTERM)\n"
            "    while not workflow.scheduler._user_kill:\n        time.sleep(0.01)\n"
            "    print('handled:', workflow.scheduler._user_kill)\n"
        )
    command = runs.command("--cores", "1", TARGET)
    done = subprocess.run(command, cwd=unused, env=runs.environment(), capture_output=True, text=True, timeout=120)
    assert "handled: graceful" in done.stdout, done.stderr


def test_jobs_run_with_a_space_in_the_path_of_the_interpreter(unused):
    (unused / "my env").symlink_to(sys.prefix)
    python = unused / "my env" / Path(sys.executable).relative_to(sys.prefix)
    command = [python, *runs.command("--cores", "1", TARGET)[1:]]
    done = subprocess.run(command, cwd=unused, env=runs.environment(), capture_output=True, text=True, check=False)
    assert done.returncode == 0 and (unused / TARGET).is_file(), done.stderr
