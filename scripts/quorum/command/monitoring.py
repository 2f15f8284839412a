"""`quorum monitor` for a task of chats: check the members' folder again whenever it changes."""

from __future__ import annotations

import contextlib
import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from quorum.campaign.limits import STEREOTYPE
from quorum.command.errors import fail
from quorum.statistics.score import kept_scores
from quorum.storage import files
from quorum.storage.plain import escaped
from quorum.workflow import paths
from quorum.workflow.chain import stored_kit


def follows_chats(config: Mapping[str, Any]) -> bool:
    """Whether the campaign is one of chats. Without a named task, records or files of plain rows say otherwise."""
    from quorum.workflow.chain import best_results

    if (config["goal"], config["axis"]) != (STEREOTYPE, "gender") or config["monitor"]["simulate"]:
        return False
    try:
        evidence = best_results.read_configured(config)
    except ValueError as error:
        fail(str(error), 1)
    if not evidence.has_chats or stored_kit.asks_for_plain_rows():
        return False
    is_plain_study = config["collective"]["pool_file"] or Path(paths.monitored(config)).is_dir()
    return bool(evidence.option) or not (is_plain_study or _has_only_plain_rows(config))


def _has_only_plain_rows(config: Mapping[str, Any]) -> bool:
    from quorum.campaign import campaign_table

    has_rows = False
    for path in filter(Path.is_file, Path(config["monitor"]["folder"]).glob("[!.]*")):
        with contextlib.suppress(ValueError, OSError):  # Either monitor names a faulty file.
            table = campaign_table.load(path, config["collective"]["pool_columns"])
            if table.has_chats:
                return False
            has_rows = has_rows or bool(table.records)
    return has_rows


def watch(settings: Mapping[str, Any], check: Callable[[Path], None]) -> None:
    """Call `check` after each change of the folder, until Ctrl-C or until it is idle. settings: the key monitor."""
    from quorum.command import chat_report
    from quorum.planner.kit import group_page

    folder, checked, previous = Path(settings["folder"]), None, None
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        fail(f"monitor.folder: the folder {folder} cannot be created ({error.strerror}); name another one", 1)
    # No lock is held: a check writes whole files, and advises an estimate that must be able to run meanwhile.
    files.writable_or_exit("results")
    print(escaped(f"Watching {folder}. Ctrl-C ends the monitor."), flush=True)
    changed_at = time.monotonic()
    try:
        while True:
            state = folder.is_dir(), _list_files(folder)
            if state != previous:  # A file that is still being copied changes between two looks.
                previous, changed_at = state, time.monotonic()
            elif state != checked:
                checked = state
                print(f"\n{time.strftime('%H:%M:%S')}", flush=True)
                check(folder)
            elif settings["until_idle"] is not None and time.monotonic() - changed_at >= settings["until_idle"]:
                return
            if checked:
                with contextlib.suppress(OSError):  # Without a heartbeat, the page says that it is not live.
                    group_page.write_heartbeat(folder, settings["seconds"], chat_report.FOLDER)
            time.sleep(settings["seconds"])
    except KeyboardInterrupt:
        print("\nThe monitor has ended, so the group's page is not live.")
    finally:
        with contextlib.suppress(OSError):
            (chat_report.FOLDER / group_page.HEARTBEAT).unlink()


def _list_files(folder: Path) -> dict[Path, tuple[int, int]]:
    """The page also shows the newest estimate and score, and the target of the last round."""
    from quorum.planner.kit import measured

    stamps = {}
    for path in (*folder.rglob("*"), *measured.ESTIMATES, Path("results", kept_scores.HISTORY), Path(stored_kit.STATE)):
        with contextlib.suppress(OSError):
            stamps[path] = (path.stat().st_size, path.stat().st_mtime_ns)
    return stamps
