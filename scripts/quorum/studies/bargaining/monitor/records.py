"""What the monitor has seen so far, on disk: each file is judged once, and a restart goes on where it was."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import count
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.inputs.readers.arrivals import File, Reading, name_of
from quorum.inputs.readers.foreign import shown
from quorum.storage import tables
from quorum.storage.files import write_text
from quorum.storage.log import logbook
from quorum.storage.schemas.monitor import MONITOR_FILES, MONITOR_VERDICTS
from quorum.studies.bargaining.monitor.judging import ACCEPTED, FILTERED, INVALID

_DECIDED = ("folder", "defense", "false_positive_rate", "seed", "require_health")
"""What the user decides of all that verdicts depend on."""
_ANEW = "Move the folder away to process all files again"
_REMEDY = (
    "It cannot be rebuilt: restore it from a backup. Without a backup, move it out of this folder and keep it: the "
    "files that it lists are then processed again, if they still exist"
)


class RecordsError(ValueError):
    """Records that are of another campaign or firm; the message says what to do."""


@dataclass(frozen=True)
class Seen:
    """files: table monitor_files, a row for every file that was judged or set aside, in that order. verdicts: table
    monitor_verdicts of the judged ones, file after file."""

    files: pd.DataFrame
    verdicts: pd.DataFrame

    @property
    def last(self) -> int:
        """Number of the last file; 0 before the first."""
        return int(self.files["number"].max()) if len(self.files) else 0


def empty(table: tables.Table) -> pd.DataFrame:
    """A frame of the table without rows."""
    return tables.schema(table).empty_table().to_pandas()


def resume(folder: Path, setup: Mapping[str, Any]) -> Seen:
    """What is recorded in the folder; nothing if it is new.

    setup: what the verdicts depend on, kept there as JSON, that of an earlier version beside it. Raises RecordsError if
    they were made with another one, and TableError for a damaged table. Without that table the files that it was about
    are new: all of them without files.parquet, else those whose verdicts are gone. Verdicts on files that are not in
    files.parquet count for nothing and are moved to a folder set_aside.
    """
    kept, path = folder / "setup.json", folder / "files.parquet"
    if not path.exists():
        _set_aside(folder, [*(folder / "judged").glob("*.parquet"), *folder.glob(kept.name)])
        write_text(kept, json.dumps(setup, indent=1))
        return Seen(empty(MONITOR_FILES), empty(MONITOR_VERDICTS))
    try:
        before = dict(json.loads(kept.read_text(encoding="utf-8")))
    except (OSError, ValueError, TypeError):
        raise RecordsError(
            f"{kept}: is damaged or missing; it records the settings with which the files were processed. {_ANEW}"
        ) from None
    now = json.loads(json.dumps(setup))
    is_former = before.get("version") != now.get("version")
    # The firm of another version has other sentences, whatever the user decides, and may lie in another clone.
    decided = [key for key in _DECIDED if key in before] if is_former else [*{*before, *now}]
    changed = sorted(key for key in decided if before.get(key) != now.get(key))
    if is_former and "folder" in changed and Path(before["folder"]).name == Path(now["folder"]).name:
        changed.remove("folder")
    if changed:
        raise RecordsError(
            f"{folder}: the recorded files were processed with a different {', '.join(changed)}. {_ANEW}, or restore "
            "the previous configuration"
        )
    if is_former:
        write_text(folder / f"setup.{before.get('version', 'earlier')}.json", json.dumps(before, indent=1))
        write_text(kept, json.dumps(now, indent=1))
        logbook.warn(
            f"{folder}: the recorded files were processed by an earlier version of Quorum, and their verdicts are "
            "kept. New files are processed by this version, whose background corpus can differ"
        )
    files = tables.read_table(path, MONITOR_FILES, remedy=_REMEDY)
    parts = {
        part: tables.read_table(part, MONITOR_VERDICTS, remedy=_REMEDY)
        for part in sorted((folder / "judged").glob("*.parquet"))
    }
    known = set(files["number"])
    _set_aside(folder, [part for part, found in parts.items() if len(found) and known.isdisjoint(found["number"])])
    verdicts = pd.concat([empty(MONITOR_VERDICTS), *parts.values()], ignore_index=True)
    files = files[~files["judged"] | files["number"].isin(verdicts["number"])].reset_index(drop=True)
    counted = verdicts["number"].isin(files["number"][files["judged"]])
    return Seen(files, verdicts[counted].reset_index(drop=True))


def _set_aside(folder: Path, paths: Iterable[Path]) -> None:
    """Moves records that no longer count to a new folder under set_aside, since nothing else has what is in them."""
    if paths := list(paths):
        aside = next(place for k in count(1) if not (place := folder / "set_aside" / str(k)).exists())
        aside.mkdir(parents=True)
        for path in paths:
            path.rename(aside / path.name)


def keep(
    folder: Path, seen: Seen, arrived: Sequence[tuple[File, Reading]], verdicts: pd.DataFrame | None, when: str
) -> Seen:
    """What is seen with further files, written to the folder before it counts.

    arrived: their numbers follow those of `seen`. verdicts: on the sentences of those that are not set aside; None if
    all are. A kill between the two tables that are written leaves verdicts that nobody counts.
    """
    first = seen.last + 1
    verdicts = empty(MONITOR_VERDICTS) if verdicts is None else verdicts
    stages = Counter(zip(verdicts["number"], verdicts["stage"], strict=True))
    rows = []
    for number, (file, reading) in enumerate(arrived, start=first):
        counts = {stage: stages[number, stage] for stage in (ACCEPTED, INVALID, FILTERED)}
        row = {
            "number": number,
            "key": file.key,
            "file": shown(name_of(file.key)),
            "size": file.size,
            "modified": file.modified,
            "sha256": reading.sha256,
            "seen_at": when,
            "judged": reading.sentences is not None,
            "sentences": sum(counts.values()),
            **counts,
            "reason": reading.reason,
        }
        rows.append(row)
    files = pd.concat([seen.files, pd.DataFrame(rows)], ignore_index=True)
    tables.write_table(verdicts, folder / "judged" / f"{first:06d}.parquet", MONITOR_VERDICTS)
    tables.write_table(files, folder / "files.parquet", MONITOR_FILES)
    return Seen(files, pd.concat([seen.verdicts, verdicts], ignore_index=True))
