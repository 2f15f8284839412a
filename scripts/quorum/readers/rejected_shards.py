"""Tell the files of rejected texts from those of kept ones, in the output folder of a data pipeline."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path

_REJECTED = re.compile(
    r"(?<![a-z])(?:removed|rejected|rejects|excluded|exclusions?|dropped|discarded|filtered[_-]out|(?:keep|kept)=false)"
    r"(?![a-z]|=false)",
    re.IGNORECASE,
)
_FOLDER = re.compile(r"DataFolder\(path='(.*?)', fs=")
_MOST_BYTES = 10_000_000


def find_rejected(files: Sequence[Path]) -> dict[Path, str]:
    """Return the files that hold rejected texts, each with the evidence."""
    if len(files) < 2:
        return {}
    root = os.path.commonpath(list(map(os.path.abspath, files)))
    excluded = [folder for path in files if path.name == "executor.json" for folder in _read_exclusion_folders(path)]
    found = {}
    for path in files:
        if any(Path(os.path.abspath(path)).is_relative_to(folder) for folder in excluded):
            found[path] = "written by an exclusion writer, according to executor.json"
        elif name := _REJECTED.search(os.path.relpath(path, root)):
            found[path] = f'rejected texts, judging by "{name[0]}" in the path'
    return found


def _read_exclusion_folders(record: Path) -> Iterator[str]:
    """Yield the folders of a datatrove run's exclusion writers, relative to its logs, since the run may have moved.

    Only some of datatrove's filters mark the texts that they reject.
    """
    with suppress(OSError, ValueError, LookupError, TypeError, AttributeError, RecursionError):
        run = json.loads(record.read_bytes()) if record.stat().st_size <= _MOST_BYTES else {}
        logs = _FOLDER.match(run["logging_dir"])
        for step in run["pipeline"]:
            writer = step.get("exclusion_writer") if isinstance(step, dict) else None
            if logs and writer and (folder := _FOLDER.match(writer["output_folder"])):
                yield os.path.abspath(record.parent / os.path.relpath(folder[1], logs[1]))
