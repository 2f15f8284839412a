"""One run at a time, and no job outlives it: tried with processes that live and are killed."""

from __future__ import annotations

import errno
import logging
import os
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from unittest.mock import Mock

import pytest

from quorum.storage.log import run_lock

SCRIPTS = Path(__file__).parents[4] / "scripts"
HOLD = "from quorum.storage.log import run_lock; run_lock.hold('.snakemake'); print('at work', flush=True); input()"
# A run that starts a job as Snakemake does, through a shell that waits for it (as older ones do).
RUN = '''
import subprocess, sys
from pathlib import Path
from quorum.storage.log import run_lock
Path('.snakemake').mkdir(exist_ok=True)
run_lock.hold('.snakemake')
job = """import os, subprocess
from quorum.storage.log import logbook
logbook.start("log")
subprocess.run(["bash", "-c", f"echo {os.getpid()} $$; exec sleep 60"])"""
subprocess.run(["bash", "-c", f"{sys.executable} -c '{job}'; true"], check=False)
'''


@pytest.fixture
def start(tmp_path) -> Iterator[Callable[[str], subprocess.Popen[str]]]:
    """start(code): a Python process in the folder, once it has said its first line; killed at the end."""
    started = []

    def begin(code: str) -> subprocess.Popen[str]:
        process = subprocess.Popen(
            [sys.executable, "-c", code],
            cwd=tmp_path,
            env=os.environ | {"PYTHONPATH": str(SCRIPTS)},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            encoding="utf-8",
        )
        started.append(process)
        process.line = process.stdout.readline().strip()
        return process

    yield begin
    for process in started:
        process.kill()
        process.communicate()


def kill(process: subprocess.Popen) -> None:
    process.send_signal(signal.SIGKILL)
    process.wait()


# ---- locks -----------------------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_a_second_run_is_refused_until_the_first_one_is_gone(tmp_path, start, capfd):
    (tmp_path / ".snakemake").mkdir()
    first = start(HOLD)
    second = start(HOLD)
    assert second.line == "" and second.wait() == 1 and capfd.readouterr().err.startswith("error: another run")
    kill(first)
    assert start(HOLD).line == "at work"


WITHOUT_FLOCK = """
import errno, fcntl
from unittest.mock import Mock
from quorum.storage import files
fcntl.flock = Mock(side_effect=OSError(errno.{code}, "no locks here"))
files.LEASE_SECONDS = 1.0
"""


@pytest.mark.slow
@pytest.mark.parametrize("code", ["ENOLCK", "ENOSYS", "EOPNOTSUPP"])
def test_a_second_run_is_refused_on_a_file_system_without_flock(tmp_path, start, capfd, code):
    (tmp_path / ".snakemake").mkdir()
    program = WITHOUT_FLOCK.format(code=code) + HOLD
    first = start(program)
    assert first.line == "at work" and start(program).wait() == 1 and "another run" in capfd.readouterr().err
    kill(first)
    last = start(program)
    assert last.line == "at work"
    last.communicate("\n")
    assert not list(tmp_path.rglob("*.lease"))


@pytest.mark.slow
def test_without_flock_a_lock_waits_for_a_holder_that_was_killed_on_another_machine(start):
    program = WITHOUT_FLOCK.format(code="ENOLCK") + "with files.locked('table'): print('mine', flush=True); input()"
    first = start(f"import socket; socket.gethostname = lambda: 'node-7'\n{program}")
    threading.Timer(3, first.kill).start()
    assert first.line == "mine" and start(program).line == "mine" and first.poll() is not None


@pytest.fixture
def held(monkeypatch) -> list:
    """What this process holds."""
    import filelock  # noqa: F401  # It registers exit handlers of its own.

    monkeypatch.setenv(run_lock.RUN, "")
    monkeypatch.setenv(run_lock.ORIGIN, "")
    releases = []
    monkeypatch.setattr(run_lock.atexit, "register", lambda call: releases.append(call))
    monkeypatch.setattr(logging, "raiseExceptions", logging.raiseExceptions)
    return releases


def test_a_run_tells_its_jobs_its_number(tmp_path, held):
    run_lock.hold(tmp_path)
    assert os.environ[run_lock.RUN] == str(os.getpid())
    assert len(held) == 1


def test_no_run_starts_without_its_lock(tmp_path, held):
    (tmp_path / "file").touch()
    with pytest.raises(SystemExit, match="at_work cannot be locked"):
        run_lock.hold(tmp_path / "file")
    assert held == []


def test_a_full_disk_ends_the_program_with_words(tmp_path, held, monkeypatch):
    monkeypatch.setattr("fcntl.flock", Mock(side_effect=OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))))
    with pytest.raises(SystemExit, match=r"^error: .* the disk is full"):
        run_lock.hold(tmp_path)
    assert held == []


# ---- jobs ------------------------------------------------------------------------------------------------------------


def ends(process: int) -> bool:
    """Whether it is gone within ten seconds, or only waits for its parent to notice."""
    for _ in range(100):
        try:
            state = Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()[0]
        except (FileNotFoundError, ProcessLookupError):
            return True
        if state == "Z":
            return True
        time.sleep(0.1)
    return False


@pytest.mark.slow
@pytest.mark.skipif(not Path("/proc/self/stat").exists(), reason="reads the state of processes in /proc")
def test_a_job_ends_with_its_run_and_so_does_what_it_started(start):
    run = start(RUN)
    job, download = map(int, run.line.split())
    assert not run_lock._lives(2**22) and run_lock._lives(job) and run_lock._lives(download)
    kill(run)
    assert ends(job) and ends(download)


@pytest.mark.slow
@pytest.mark.skipif(not Path("/proc/self/stat").exists(), reason="reads the state of processes in /proc")
def test_a_run_ends_with_the_command_that_started_it(start):
    command = start(
        "import sys\nfrom quorum.command import arguments, runner\n"
        f"runner.SNAKEMAKE = [sys.executable, '-c', {RUN!r}]\n"
        "runner.run(arguments.parse(['--verbose']), announces=False)"
    )
    job, download = map(int, command.line.split())
    kill(command)
    assert ends(job) and ends(download) and start(HOLD).line == "at work"


LATE_RUN = """
import subprocess, sys
from quorum.storage.log import run_lock
run_lock.hold('.')
job = "from quorum.storage.log import logbook; print('started', flush=True); input(); "
job += "logbook.start('log'); print('wrote')"
subprocess.run([sys.executable, '-c', job], start_new_session={detached})
"""


@pytest.mark.slow
@pytest.mark.parametrize(("detached", "printed"), [(False, ""), (True, "wrote\n")], ids=["local", "by a scheduler"])
def test_a_local_job_ends_if_its_run_was_killed_during_its_imports(start, detached, printed):
    run = start(LATE_RUN.format(detached=detached))
    assert run.line == "started"
    kill(run)
    assert run.communicate("\n")[0] == printed


@pytest.mark.parametrize("run", [None, "", str(2**22)], ids=["no run", "empty", "not visible from here"])
def test_what_no_run_started_follows_nobody(monkeypatch, run):
    monkeypatch.delenv(run_lock.RUN, raising=False)
    if run is not None:
        monkeypatch.setenv(run_lock.RUN, run)
    before = threading.active_count()
    run_lock.follow()
    assert threading.active_count() == before


def test_a_run_of_another_user_is_a_run(monkeypatch):
    monkeypatch.setattr(run_lock.os, "kill", Mock(side_effect=PermissionError))
    assert run_lock._lives(1)


def test_watching_ends_the_process_when_the_run_is_gone(monkeypatch):
    alive = iter([True, True, False])
    waited, told = [], []
    monkeypatch.setattr(run_lock, "_lives", lambda process: next(alive))
    monkeypatch.setattr(run_lock.time, "sleep", waited.append)
    monkeypatch.setattr(run_lock.os, "kill", lambda *whom: told.append(whom))
    run_lock._watch(7)
    assert waited == [run_lock.SECONDS] * 2 and told == [(os.getpid(), signal.SIGTERM)]
