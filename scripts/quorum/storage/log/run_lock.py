"""Who is at work in the folder of a run: one run at a time, and no job that outlives its run.

The lock (`files.acquire_lock`) ends with the process that holds it, whatever ended that. Snakemake's own lock does
not, so the profiles turn it off (nolock).
"""

from __future__ import annotations

import atexit
import logging
import os
import signal
import threading
import time
from pathlib import Path

from quorum.storage.files import FullDiskError, acquire_lock, told_if_full

RUN = "QUORUM_RUN"
ORIGIN = "QUORUM_RUN_ORIGIN"
COMMAND = "QUORUM_COMMAND_PROCESS"
"""The number of the `quorum` process that started this Snakemake."""
SECONDS = 0.5
FILE = "at_work"


def hold(records: str | Path) -> None:
    """Says that this process is at work in the folder of `records` (Snakemake's .snakemake), for as long as it lives.

    To the jobs that it starts it tells its number. The program ends if another run is at work there, or on a full disk.
    """
    link_processes()
    # A message for which Snakemake's log has no room is not worth a traceback: it is on the terminal, too.
    logging.raiseExceptions = False
    try:
        with told_if_full(records):
            lock = acquire_lock(Path(records, FILE), waits=False)
    except TimeoutError:
        raise SystemExit(
            "error: another run is active in this folder, and both would write the same files. Wait until it has "
            "finished, or use a copy of the folder"
        ) from None
    except FullDiskError as error:
        raise SystemExit(f"error: {error}") from None
    except OSError as error:
        raise SystemExit(
            f"error: {Path(records, FILE)} cannot be locked ({error.strerror}), so a second run could write the "
            "same files. Make it writable, or use a copy of the folder"
        ) from None
    atexit.register(lock.release)


def link_processes() -> None:
    """Make this run's jobs end with it (see `follow`), and make the run end with the command that started it."""
    os.environ[RUN] = str(os.getpid())
    os.environ[ORIGIN] = _describe_origin(os.getpid())
    if command := os.environ.pop(COMMAND, ""):
        # The command passes on every signal that it can catch, so it was killed. SIGTERM would keep the folder locked
        # while the jobs finish.
        threading.Thread(target=_watch, args=(int(command), signal.SIGKILL), daemon=True).start()


def follow() -> None:
    """Tells this process, a job, to stop soon after the run that started it is gone, so that no orphan goes on writing.

    It ends as it does when it is cancelled (see `logbook`): what it has begun to write, or to download, goes with it.
    """
    run = int(os.environ.get(RUN) or 0)
    if run and _lives(run):
        threading.Thread(target=_watch, args=(run,), daemon=True).start()
    elif os.environ.get(ORIGIN) == _describe_origin(run):
        # The run was killed while this job imported its packages. A cluster job cannot see its run either, but goes on.
        signal.raise_signal(signal.SIGTERM)


def _describe_origin(run: int) -> str:
    """Return a text that is the same in a run and its local jobs, which share a host and a process group."""
    return f"{os.uname().nodename} {os.getpgrp()} {run}"


def _watch(process: int, ending: int = signal.SIGTERM) -> None:
    while _lives(process):
        time.sleep(SECONDS)
    os.kill(os.getpid(), ending)


def _lives(process: int) -> bool:
    try:
        os.kill(process, 0)
    except ProcessLookupError:
        return False
    except PermissionError:
        return True
    return True
