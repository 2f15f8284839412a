"""Combine the files that members returned into one file, for the commands that read one."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from quorum.readers import shards
from quorum.readers.foreign import is_missing
from quorum.readers.submitted_files import FILE_ROW, SubmissionError, read_submission
from quorum.storage.files import write_text

COMBINED = Path("results", "combined.jsonl")
COLUMNS = {"text": "text", "agent": "agent", "sheet": "", "header_row": 0}


@dataclass(frozen=True)
class Combined:
    """A folder as one file. columns: how its files were read. origins: the file and the row of each line."""

    folder: Path
    columns: Mapping[str, Any]
    origins: list[tuple[str, int]]


def combine(folder: Path, columns: Mapping[str, Any], target: Path, warn: Callable[[str], None]) -> Combined:
    """Write the rows of all files in the folder to the target. Raises SubmissionError if one cannot be read.

    A row without a contributor gets its file's name.
    """
    lines, origins = [], []
    for path in shards.find_files([folder], lambda path, reason: warn(f"{path}: left out ({reason})")):
        name = str(path.relative_to(folder))
        rows = read_submission(path, **columns, with_file_rows=True)
        for warning in rows.attrs["warnings"]:
            warn(f"{path}: {warning}")
        for text, agent, row in rows[["text", "agent", FILE_ROW]].itertuples(index=False):
            agent = name if is_missing(agent) or not str(agent).strip() else agent
            lines.append(json.dumps({"text": None if is_missing(text) else text, "agent": agent}, default=str) + "\n")
            origins.append((name, row))
    if not lines:
        raise SubmissionError(f"{folder}: has no files; put the members' filled-in spreadsheets there")
    # An unchanged file keeps its date, so that a score does not train again.
    if not target.is_file() or target.read_text(encoding="utf-8") != "".join(lines):
        write_text(target, "".join(lines))
    return Combined(folder, columns, origins)
