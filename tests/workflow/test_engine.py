"""Snakemake's undocumented objects behave as quorum.workflow.jobs.engine expects, and a run survives if they do not."""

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
    engine = unused / "scripts" / "quorum" / "workflow" / "jobs" / "engine.py"
    renamed = re.sub(r"\.(dag|scheduler)\b", r".former_\1", engine.read_text(encoding="utf-8"))
    engine.write_text(renamed, encoding="utf-8")
    done = runs.run(unused, TARGET)
    assert done.returncode == 0 and (unused / TARGET).is_file(), done.stdout
    assert len(set(re.findall(r"warning: (.*) failed \(AttributeError", done.stdout))) == 7


@pytest.mark.parametrize("lock", ["_lock", "_open_jobs._cond"])
def test_sigterm_is_handled_while_the_scheduler_holds_its_lock(unused, lock):
    with (unused / "Snakefile").open("a", encoding="utf-8") as snakefile:
        snakefile.write(
            f"\nimport signal, time\n\nonsuccess:\n    with workflow.scheduler.{lock}:\n"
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


def add_model_jobs(folder, model):
    """Add the target `pair`: two jobs that write their resources, and fail if they run at the same time."""
    (folder / model).mkdir()
    (folder / model / "config.json").write_text("{}")
    with (folder / "Snakefile").open("a", encoding="utf-8") as snakefile:
        snakefile.write(
            f"\nrule single:\n    input: model='{model}/config.json'\n    output: 'job{{part}}'\n"
            "    resources: **on_model()\n"
            "    shell: 'mkdir busy; sleep 1; rmdir busy; echo {resources.mem_mb} > {output}'\n"
            "\nrule pair:\n    input: 'job1', 'job2'\n"
        )


def test_jobs_stay_within_the_memory_and_a_model_that_cannot_fit_is_refused(unused, monkeypatch):
    add_model_jobs(unused, "model-2B")
    monkeypatch.setenv("QUORUM_MEMORY_MB", "11000")
    done = runs.run(unused, "pair", "--resources", "mem_mb=6000")
    assert done.returncode and "error: model-2B does not fit into 6.0 GB" in done.stdout, done.stdout
    assert not (unused / "job1").exists() and "Traceback" not in done.stdout
    done = runs.run(unused, "pair", "--resources", "mem_mb=11000")
    assert done.returncode == 0 and "It runs alone" in done.stdout, done.stdout
    done = runs.run(unused, "pair", "--forceall")
    assert done.returncode == 0 and "It runs alone" in done.stdout, done.stdout
    assert (unused / "job1").read_text() == "11000\n"


def test_no_job_waits_for_a_gpu_that_torch_cannot_use(unused, monkeypatch):
    add_model_jobs(unused, "model-1M")
    monkeypatch.setenv("CUDA_VISIBLE_DEVICES", "")
    (unused / "nvidia0").touch()
    with (unused / "scripts/quorum/workflow/settings.py").open("a", encoding="utf-8") as settings:
        settings.write("\nCARDS = '.'\n")
    done = runs.run(unused, "job1")
    assert done.returncode == 0 and "torch cannot use it" in done.stdout and "on the CPU with 4.0 GB" in done.stdout
    (resources,) = re.findall(r"^ +resources: .*", done.stdout, re.MULTILINE)
    assert "gpu=" not in resources
