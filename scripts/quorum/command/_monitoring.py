"""`quorum monitor` for a task of chats: check the members' folder again whenever it changes."""

from __future__ import annotations

import contextlib
import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import typer

from quorum.benchmark.campaign import STEREOTYPE
from quorum.command.errors import fail
from quorum.storage import files
from quorum.storage.plain import escaped


def follows_chats(config: Mapping[str, Any]) -> bool:
    """Whether the configured campaign is one of chats. A kit that asked for plain rows stays one of those."""
    from quorum.benchmark.campaign import _evidence

    if config["goal"] != STEREOTYPE or config["monitor"]["simulate"] or Path(_evidence.GENERAL_ROWS).is_file():
        return False
    try:
        return _evidence.read_configured(config).has_chats
    except ValueError as error:
        fail(str(error), 1)


def watch(settings: Mapping[str, Any], check: Callable[[Path], None]) -> None:
    """Call `check` after each change of the folder, until Ctrl-C or until it is idle. settings: the key monitor."""
    folder, checked, previous = Path(settings["folder"]), None, None
    if not folder.is_dir():
        fail(f"monitor.folder: there is no folder {folder}; create it, or start the monitor in the kit's folder", 1)
    # No lock is held: a check writes whole files, and advises an estimate that must be able to run meanwhile.
    files.writable_or_exit("results")
    print(escaped(f"Watching {folder}. Ctrl-C ends the monitor."), flush=True)
    changed_at = time.monotonic()
    with contextlib.suppress(KeyboardInterrupt):
        while True:
            state = _list_files(folder)
            if state != previous:  # A file that is still being copied changes between two looks.
                previous, changed_at = state, time.monotonic()
            elif state != checked:
                checked = state
                if state:
                    print(f"\n{time.strftime('%H:%M:%S')}", flush=True)
                    # The check has named the faulty file, and the next change may correct it.
                    with contextlib.suppress(typer.Exit):
                        check(folder)
            elif settings["until_idle"] is not None and time.monotonic() - changed_at >= settings["until_idle"]:
                return
            time.sleep(settings["seconds"])


def _list_files(folder: Path) -> dict[Path, tuple[int, int]]:
    stamps = {}
    for path in folder.rglob("*"):
        with contextlib.suppress(OSError):
            stamps[path] = (path.stat().st_size, path.stat().st_mtime_ns)
    return stamps
