"""Refuse inputs that are dated in the future. Snakemake would run their jobs and then delete the outputs as stale."""

from __future__ import annotations

import os
import shlex
import tempfile
import time
from collections.abc import Iterable
from contextlib import suppress
from datetime import datetime
from pathlib import Path

from quorum.storage.plain import escaped

MAX_WAIT_SECONDS = 5.0
"""A difference this small comes from the clock of a file server, and is waited out."""
MAX_NAMED = 3


def check_or_exit(paths: Iterable[str], results: str | Path) -> None:
    """Exit with a remedy if an input is newer than an output in `results` would be. No input is changed."""
    # On a network disk, outputs get the time of the server and not that of this machine.
    with tempfile.TemporaryFile(dir=results) as probe:
        now = os.fstat(probe.fileno()).st_mtime
    times = {}
    for path in paths:
        with suppress(OSError):
            times[path] = os.lstat(path).st_mtime
    ahead = sorted(path for path, changed in times.items() if changed > now + MAX_WAIT_SECONDS)
    if not ahead:
        time.sleep(max([now, *times.values()]) - now)
        return
    others = f" (as are {len(ahead) - 1} more)" if len(ahead) > 1 else ""
    when = datetime.fromtimestamp(min(times[ahead[0]], now + 1e10)).strftime("%Y-%m-%d %H:%M")
    raise SystemExit(
        f"error: {escaped(ahead[0])} is dated in the future, {when}{others}, so every result would count as outdated. "
        f"No job was started.\nUse a copy, or reset the date: {escaped(_build_remedy(ahead))}"
    )


def _build_remedy(paths: list[str]) -> str:
    # Absolute, because the run may work in another folder than the user's shell (--directory).
    whole = [os.path.abspath(path) for path in paths]
    touch = "touch -h" if any(map(os.path.islink, whole)) else "touch"
    if len(whole) <= MAX_NAMED:
        return f"{touch} {shlex.join(whole)}"
    folders = {Path(path).parent for path in whole}
    outermost = sorted(str(folder) for folder in folders if not folders.intersection(folder.parents))
    return f"find {shlex.join(outermost)} -newermt now -exec {touch} {{}} +"
