"""Which files of a folder belong to the current version of a table that keeps a log of its changes."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any
from urllib.parse import unquote

import pyarrow as pa
import pyarrow.parquet as pq

from quorum.inputs.readers.limits import ForeignTableError

DELTA_LOG = "_delta_log"
_REMEDY = "export its current rows to Parquet"
_MARKS = {"an Iceberg": "metadata/*.metadata.json*", "a Hudi": ".hoodie", "a Lance": "_versions/*.manifest"}
_VERSIONED = re.compile(r"(\d{20})\.(json|checkpoint(?:\.\d{10}\.\d{10})?\.parquet)")


def list_current(folder: Path) -> set[str] | None:
    """Return the absolute paths of a Delta table's current files, or None if the folder is no such table.

    Raises ForeignTableError for a table whose current rows cannot be told from its files.
    """
    if kind := next((kind for kind, pattern in _MARKS.items() if any(folder.glob(pattern))), ""):
        raise ForeignTableError(f"is {kind} table, whose files can hold replaced rows; {_REMEDY}")
    if not (folder / DELTA_LOG).is_dir():
        return None
    current: dict[str, bool] = {}
    try:
        for actions in _read_versions(folder / DELTA_LOG):
            # One version may remove a file and add it again, in either order.
            for action in (each["remove"] for each in actions if each.get("remove")):
                current.pop(action["path"], None)
            for action in (each["add"] for each in actions if each.get("add")):
                current[action["path"]] = bool(action.get("deletionVector"))
        paths = {os.path.abspath(folder / unquote(path)) for path in current}
    except (OSError, ValueError, LookupError, TypeError, AttributeError, RecursionError, pa.ArrowException) as error:
        raise ForeignTableError(f"is a Delta table whose log cannot be read; {_REMEDY}") from error
    if any(current.values()) or not all(map(os.path.isfile, paths)):
        raise ForeignTableError(f"is a Delta table with deletion vectors or with files that are not here; {_REMEDY}")
    return paths


def _read_versions(log: Path) -> Iterator[list[Mapping[str, Any]]]:
    """Yield the actions of the last checkpoint and of each later commit (github.com/delta-io/delta, PROTOCOL.md)."""
    named = [(int(found[1]), path) for path in sorted(log.iterdir()) if (found := _VERSIONED.fullmatch(path.name))]
    last = max((version for version, path in named if path.suffix == ".parquet"), default=-1)
    for path in (path for version, path in named if version == last and path.suffix == ".parquet"):
        yield pq.read_table(path, columns=["add"]).to_pylist()
    commits = {version: path for version, path in named if version > last}
    for version in range(last + 1, max(commits, default=max(last, 0)) + 1):
        yield [json.loads(line) for line in commits[version].read_bytes().splitlines() if line.strip()]
