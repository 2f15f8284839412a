"""Who is at work in the folder of a run: one run at a time, and no job that outlives its run.

The kernel's lock on a file ends with the process that holds it, whatever ended that. Snakemake's own lock does not, so
the profiles turn it off (nolock).
"""

from __future__ import annotations

import fcntl
import logging
import os
import signal
import sys
import threading
import time
from pathlib import Path
from typing import IO

from quorum.storage.files import FullDiskError, told_if_full

RUN = "QUORUM_RUN"
ORIGIN = "QUORUM_RUN_ORIGIN"
SECONDS = 0.5
_held: list[IO[str]] = []


def hold(records: str | Path) -> None:
    """Says that this process is at work in the folder of `records` (Snakemake's .snakemake), for as long as it lives.

    To the jobs that it starts it tells its number. The program ends if another run is at work there, or on a full disk.
    """
    os.environ[RUN] = str(os.getpid())
    os.environ[ORIGIN] = _describe_origin(os.getpid())
    # A message for which Snakemake's log has no room is not worth a traceback: it is on the terminal, too.
    logging.raiseExceptions = False
    try:
        with told_if_full(records):
            file = Path(records, "at_work").open("a", encoding="utf-8")  # noqa: SIM115
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        raise SystemExit(
            "error: another run is active in this folder, and both would write the same files. Wait until it has "
            "finished, or use a copy of the folder"
        ) from None
    except FullDiskError as error:
        raise SystemExit(f"error: {error}") from None
    except OSError as error:
        print(
            f"warning: {Path(records, 'at_work')} cannot be locked ({error.strerror}), so nothing stops a second run "
            "from writing the same files: start only one run at a time in this folder",
            file=sys.stderr,
        )
        return
    _held.append(file)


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


def _watch(run: int) -> None:
    while _lives(run):
        time.sleep(SECONDS)
    os.kill(os.getpid(), signal.SIGTERM)


def _lives(process: int) -> bool:
    try:
        os.kill(process, 0)
    except ProcessLookupError:
        return False
    except PermissionError:
        return True
    return True
