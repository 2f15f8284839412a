"""Where a campaign's rows come from: a user's function, or a built-in strategy."""

from __future__ import annotations

import json
import re
import runpy
import sys
import traceback
from collections.abc import Callable, Iterable, Mapping
from hashlib import sha256
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.storage import files

Strategy = Callable[[], Iterable[str]]
_REFERENCE = re.compile(r"(.+\.py)(?::(\w*))?")


def names_function(campaign: str) -> bool:
    """Whether a campaign is given as FILE.py:FUNCTION, or as a Python file that lacks the function's name."""
    return bool(_REFERENCE.fullmatch(campaign))


def call_function(reference: str) -> tuple[list[str], str]:
    """Run FILE.py:FUNCTION, and return its rows and its name. Raises ValueError with the file and the line."""
    path, name = reference.rsplit(":", 1) if not reference.endswith(".py") else (reference, "")
    if not Path(path).is_file():
        raise ValueError(f"{path}: does not exist; write FILE.py:FUNCTION, with a function that returns the rows")
    if not name:
        raise ValueError(f"{path}: name the function that returns the rows, as in {path}:write")
    # As for `python FILE.py`, the modules beside the file can be imported.
    sys.path.insert(0, folder := str(Path(path).resolve().parent))
    try:
        function = runpy.run_path(path).get(name)
        if not callable(function):
            raise LookupError("the file has no function of that name")
        return list_rows(function()), name
    except Exception as error:
        lines = [frame.lineno for frame in traceback.extract_tb(error.__traceback__) if frame.filename == path]
        where = f", line {lines[-1]}" if lines else ""
        raise ValueError(f"{reference}{where}: {type(error).__name__}: {error}") from error
    finally:
        sys.path.remove(folder)


def list_rows(sentences: Any) -> list[str]:
    """Return the sentences as a list. Raises TypeError if they are not strings."""
    is_sequence = isinstance(sentences, Iterable) and not isinstance(sentences, str | Mapping | pd.DataFrame)
    rows = list(sentences) if is_sequence else []
    if not is_sequence or not all(isinstance(row, str) for row in rows):
        raise TypeError("campaign must be a path or a sequence of strings, such as one column of a table")
    # The order of a set differs between processes, and the order decides what a seed trains on.
    return sorted(rows) if isinstance(sentences, set | frozenset) else rows


def store(rows: Iterable[str], name: str, folder: Path) -> Path:
    """Write the rows to a file whose path follows from its content, so that the same campaign is not trained twice."""
    content = "".join(f"{json.dumps({'text': row})}\n" for row in rows)
    stem = re.sub(r"\W+", "", name)[:60] or "campaign"
    path = folder / ".quorum" / "campaigns" / sha256(content.encode()).hexdigest()[:12] / f"{stem}.jsonl"
    if not path.is_file():
        files.write_text(path, content)
    return path
