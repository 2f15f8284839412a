"""Readers of versions 0.2.0 to 0.3.1."""

from __future__ import annotations

import codecs
import csv
import gzip
import io
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import TextIO

from quorum.readers import layout as todays_layout
from quorum.readers import text_stream, workbook
from quorum.readers.header import _IMPORT_ID
from quorum.readers.limits import ForeignTableError
from quorum.readers.reading import Reading, Selection

UNDECODABLE = "\udcff"
"""Stands for bytes that are invalid in the file's encoding."""
_HANDLER = "quorum.undecodable"
codecs.register_error(_HANDLER, lambda error: (UNDECODABLE, getattr(error, "end", 0)))


@dataclass(frozen=True)
class Text:
    """A document, or a block that `continues` one. `stream_file` itself yields strings and arrays since 0.4.0."""

    content: str
    continues: bool = False


@contextmanager
def open_text(path: Path) -> Iterator[TextIO]:
    """Open a file in UTF-8 or UTF-16, gzipped or not. Unlike today's streams, the result can seek."""
    with path.open("rb") as raw:
        is_gzip = raw.read(2) == b"\x1f\x8b"
    with gzip.open(path) if is_gzip else path.open("rb") as file:
        start = file.read(64)
        file.seek(0)
        is_wide = start.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) and start[2:4] != b"\0\0"
        if start.startswith(b"PAR1"):
            raise ForeignTableError("is a Parquet file; give it the extension .parquet")
        if start.startswith((b"%PDF", b"{\\rtf")) or (b"\0" in start and not is_wide):
            raise ForeignTableError("is not plain text in UTF-8; save or export it as UTF-8 text")
        yield io.TextIOWrapper(file, "utf-16" if is_wide else "utf-8-sig", _HANDLER)


def read_lines(file: TextIO) -> Iterator[str | None]:
    """Yield each line, or None in place of one that has more than LONGEST_ROW characters."""
    while line := file.readline(text_stream.LONGEST_ROW):
        is_whole = len(line) < text_stream.LONGEST_ROW or line.endswith("\n")
        yield line if is_whole else None
        while not is_whole and line and not line.endswith("\n"):
            line = file.readline(text_stream.BLOCK)


def layout(
    text: str,
    column: str | Sequence[str] = "",
    told: str = "",
    header: int | None = None,
    *,
    names: Sequence[str] | None = None,
) -> tuple[str, int | list[int]]:
    """Return the separator and the header's index. A call with a list of names or a header gets today's result."""
    if not isinstance(column, str) or names is not None or header is not None:
        return todays_layout.layout(text, names or column, told, header)
    separator, headers = todays_layout.layout(text, [column] if column else [], told)
    return separator, headers[0]


def further_headers(rows: list[list[str]]) -> int:
    """Return how many of the rows below the header are the questions and ids of a Qualtrics export."""
    return next((place for place, row in enumerate(rows[:3], start=1) if any(map(_IMPORT_ID.match, row))), 0)


def to_csv(content: bytes, most_rows: int) -> str:
    """Return the sheet with one comma-separated record for each of its rows, empty ones included."""
    reading = Reading()
    grid = workbook.read_grid(content, most_rows, Selection(), reading)
    workbook.check_cells(grid, range(len(grid.columns)), reading)
    filled = dict(zip(grid.numbers, grid.rows, strict=True))
    text = io.StringIO(newline="")
    for number in range(1, max(filled, default=0) + 1):
        cells = dict(zip(grid.columns, filled.get(number, ()), strict=False))
        csv.writer(text).writerow([cells.get(place, "") for place in range(max(cells, default=-1) + 1)])
    return text.getvalue()
