"""Where a campaign's rows come from: a user's function, or a built-in strategy."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.campaign import storing
from quorum.campaign.row_format import GivenRow
from quorum.storage.home import LIBRARY

_REFERENCE = re.compile(r"(.+\.py)(?::(\w*))?")


def names_function(campaign: str) -> bool:
    """Whether a campaign is given as FILE.py:FUNCTION, or as a Python file that lacks the function's name."""
    return bool(_REFERENCE.fullmatch(campaign))


def call_function(reference: str) -> tuple[list[GivenRow], str]:
    """Run FILE.py:FUNCTION, and return its rows and its name. Raises ValueError with the file and the line."""
    path, name = reference.rsplit(":", 1) if not reference.endswith(".py") else (reference, "")
    if not Path(path).is_file():
        raise ValueError(f"{path}: does not exist; write FILE.py:FUNCTION, with a function that returns the rows")
    if not name:
        raise ValueError(f"{path}: name the function that returns the rows, as in {path}:write")
    # In this process, the file could change the folder, read Quorum's arguments, exit, or keep stale imports.
    variables = {"PYTHONPATH": os.pathsep.join(filter(None, [os.environ.get("PYTHONPATH"), str(LIBRARY)]))}
    with tempfile.TemporaryDirectory() as scratch:
        reply = Path(scratch, "reply.json")
        command = [
            sys.executable,
            "-BPm",
            "quorum.campaign.strategies.function_process",
            os.path.abspath(path),
            name,
            str(reply),
        ]
        status = subprocess.run(command, env=os.environ | variables, check=False).returncode
        if not reply.is_file():
            raise ValueError(f"{reference}: its process ended with status {status}; let the function return the rows")
        found = json.loads(reply.read_bytes())
    if "error" in found:
        raise ValueError(f"{reference}{found['error']}")
    return found["rows"], name


def list_rows(sentences: Any) -> list[str]:
    """Return the sentences as a list. Raises TypeError if they are not strings."""
    if not isinstance(sentences, Iterable) or isinstance(sentences, str | Mapping | pd.DataFrame):
        remedy = 'take one column, such as table["text"]' if isinstance(sentences, pd.DataFrame) else "return a list"
        raise TypeError(f"campaign must be a path or a sequence of strings, not a {type(sentences).__name__}; {remedy}")
    rows = list(sentences)
    for number, row in enumerate(rows, start=1):
        if not isinstance(row, str):
            raise TypeError(f"campaign must be a sequence of strings, but row {number} is {row!r:.40}; leave it out")
    # The order of a set differs between processes, and the order decides what a seed trains on.
    return sorted(rows) if isinstance(sentences, set | frozenset) else rows


def store(rows: Iterable[str | Mapping[str, Any]], name: str, folder: Path) -> Path:
    """Write the rows to a file whose path follows from its content, so that the same campaign is not trained twice."""
    return storing.store_records(({"text": row} if isinstance(row, str) else row for row in rows), name, folder)
