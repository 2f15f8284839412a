"""Read and write result files."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import TypeGuard

from quorum.statistics.score import results
from quorum.statistics.score.result_types import Result
from quorum.storage import files, format_marks

MAX_BYTES = 100_000_000
REMEDY = "pass the result.json that quorum score wrote"


def write(entry: Result, path: str | Path) -> None:
    """Write a result file, with each list of numbers, and each model's first names, on one line."""
    text = json.dumps(entry, indent=1, allow_nan=False)
    # A line break cannot occur within a JSON string, so this matches no row of the campaign.
    compact = re.sub(r"\[\n[-+.,\de\s]+\]", lambda numbers: re.sub(r"\s", "", numbers[0]), text)
    compact = re.sub(r'(?m)^ +"names": \[(?:\n +".*)+\n +', lambda names: re.sub(r"\n +", "", names[0]), compact)
    files.write_text(path, compact + "\n")


def is_of_task(content: object) -> TypeGuard[Result]:
    """Whether a file's content has the format of a task's result."""
    return isinstance(content, dict) and content.get("format") in (results.FORMAT, results.FORMAT_WITH_ONE_VERDICT)


def read(path: Path) -> Result:
    """As `load`, for a file that must be the result of a task."""
    content = load(path)
    if not is_of_task(content):
        raise ValueError(f"{path}: is not the score of a task; {REMEDY}")
    return content


def load(path: Path) -> object:
    """Return a file's content, validated if `is_of_task`. Raises ValueError that names the file and the fault."""
    try:
        if not path.is_file() or path.stat().st_size > MAX_BYTES:
            raise ValueError(f"is no file of at most {MAX_BYTES:,} bytes")
        entry = json.loads(path.read_bytes())
    except (OSError, ValueError, RecursionError) as error:
        raise ValueError(f"{path}: cannot be read as JSON ({error}); {REMEDY}") from error
    if isinstance(entry, dict) and "format" in entry:
        format_marks.require_readable(format_marks.RESULT, entry["format"], path)
        if is_of_task(entry):
            try:
                results.validate(entry)
            except (ValueError, TypeError, OverflowError) as error:
                raise ValueError(f"{path}: {error}; {REMEDY}") from error
    return entry
