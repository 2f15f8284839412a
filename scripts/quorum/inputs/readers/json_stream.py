"""Stream the rows of a JSON Lines file or a JSON array in bounded memory."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import Any

from quorum.inputs.readers import json_values

Row = dict[str, Any]


def parse_line(line: str) -> Row | None:
    """Return the object of a line of JSON Lines, or None if it holds anything else."""
    try:
        row = json_values.DECODER.decode(line.lstrip("\ufeff"))
    except (ValueError, RecursionError):
        return None
    return row if isinstance(row, dict) else None


def spans_lines(start: str) -> bool:
    """Whether a file that begins so is a JSON array or has indented objects, and so is not JSON Lines."""
    return bool(re.match(r'\s*(?:\[|\{[ \t]*\n\s+")', start))


def read_values(pieces: Iterable[str]) -> Iterator[object]:
    """Yield the items of a JSON array, or consecutive JSON values. Raises ForeignTableError where they break off."""
    return (value for _, value in json_values.read_numbered(pieces))
