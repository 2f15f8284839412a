"""Tell the files of rejected texts from those of kept ones, in the output folder of a data pipeline."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path

_WORDS = "removed|rejected|rejects|excluded|exclusions?|dropped|discarded|filtered[_-]out"
_REJECTED = re.compile(rf"(?<![a-z])(?:{_WORDS})(?![a-z])", re.IGNORECASE)
_PARTITION = re.compile(rf"(?:is_)?(?:({_WORDS})|keep|kept)=(?:(true|1)|false|0)", re.IGNORECASE)
_FOLDER = re.compile(r"DataFolder\(path='(.*?)', fs=")
_MOST_BYTES = 10_000_000


def find_rejected(files: Sequence[Path]) -> dict[Path, str]:
    """Return the files that hold rejected texts by a pipeline's record or a partition's value, each with that."""
    if len(files) < 2:
        return {}
    excluded = [folder for path in files if path.name == "executor.json" for folder in _read_exclusion_folders(path)]
    found = {}
    for path, parts in _split_paths(files).items():
        if any(Path(os.path.abspath(path)).is_relative_to(folder) for folder in excluded):
            found[path] = "written by an exclusion writer, according to executor.json"
        for value in filter(None, map(_PARTITION.fullmatch, parts)):
            if bool(value[1]) == bool(value[2]):
                found[path] = f"rejected texts, in the partition {value[0]}"
    return found


def find_doubtful(files: Sequence[Path]) -> dict[Path, str]:
    """Return each file with a part of its path that sounds like rejected texts. "duplicates_removed" need not be."""
    return {
        path: part
        for path, parts in _split_paths(files).items()
        for part in reversed(parts)
        if _REJECTED.search(part) and not _PARTITION.fullmatch(part)
    }


def _split_paths(files: Sequence[Path]) -> dict[Path, tuple[str, ...]]:
    root = os.path.commonpath(list(map(os.path.abspath, files)))
    return {path: Path(os.path.relpath(path, root)).parts for path in files}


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
