"""The first visible sheet of an .xlsx workbook as CSV text, so that it is read by the same rules as any CSV file."""

from __future__ import annotations

import csv
import datetime as dt
import io
import re
import warnings
import zipfile
from collections.abc import Iterable, Sequence
from itertools import islice

from quorum.readers.limits import MOST_COLUMNS, MOST_WORKBOOK_BYTES, ForeignTableError, too_many_columns, too_many_rows

MAGIC = b"PK\x03\x04"
_ROWS_ABOVE_DATA = 50
"""Titles and headers do not count towards a limit on rows."""
_LAST_ROW = 1_048_576
_ESCAPE = re.compile("_x(00[01][0-9A-F]|005F)_")
_UNCOMPUTED = re.compile(rb'<c r="(\w{2,10})"(?: s="\d+")?><f>[^<]{0,8192}</f>(?:<v ?/>|<v></v>)?</c>')


def to_csv(content: bytes, most_rows: int) -> str:
    """Return the sheet with one comma-separated record for each of its rows, empty ones included.

    Raises ForeignTableError for a damaged workbook, a formula without a stored value, or a size beyond the limits.
    """
    import openpyxl

    try:
        _check_archive(content)
        with warnings.catch_warnings(action="ignore"):  # They are about styles and extensions, which are not read.
            book = openpyxl.load_workbook(io.BytesIO(content), read_only=True, data_only=True, keep_links=False)
            sheet = next((sheet for sheet in book.worksheets if sheet.sheet_state == "visible"), book.worksheets[0])
            _check_formulas(content, sheet._worksheet_path)
            # Many programs store a wrong size, which would cut off rows.
            sheet.reset_dimensions()
            rows = _read_rows(islice(sheet.iter_rows(values_only=True), _LAST_ROW), most_rows)
    except (ForeignTableError, MemoryError):
        raise
    except Exception as error:  # openpyxl raises whatever a damaged file leads to.
        raise ForeignTableError(
            f"is not a readable .xlsx workbook ({type(error).__name__}); save it again as .xlsx or as CSV"
        ) from error
    width, text = max(map(len, rows), default=0), io.StringIO(newline="")
    if width * len(rows) > MOST_WORKBOOK_BYTES:
        raise ForeignTableError(
            f"has more than {MOST_WORKBOOK_BYTES:,} cells; delete any stray cells far outside the table"
        )
    csv.writer(text).writerows([*row, *[""] * (width - len(row))] if row else [] for row in rows)
    return text.getvalue()


def _check_archive(content: bytes) -> None:
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        # zipfile never unpacks more than a member's declared size.
        if sum(member.file_size for member in archive.infolist()) > MOST_WORKBOOK_BYTES:
            raise ForeignTableError(f"holds more than {MOST_WORKBOOK_BYTES:,} bytes when decompressed; save it as CSV")


def _check_formulas(content: bytes, sheet_path: str) -> None:
    """openpyxl reads a formula without a stored value as an empty cell."""
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        if formula := _UNCOMPUTED.search(archive.read(sheet_path)):
            raise ForeignTableError(
                f"cell {formula[1].decode()} has a formula but no value; open the workbook in a spreadsheet and save it"
            )


def _read_rows(values: Iterable[Sequence[object]], most_rows: int) -> list[list[str]]:
    rows, filled, characters = list[list[str]](), 0, 0
    for row in values:
        width = len(row)
        while width and row[width - 1] is None:
            width -= 1
        if width > MOST_COLUMNS:
            raise too_many_columns()
        rows.append([_format_cell(cell) for cell in row[:width]])
        filled += bool(width)
        # One shared string can fill any number of cells.
        characters += sum(map(len, rows[-1])) + width
        if filled > most_rows + _ROWS_ABOVE_DATA:
            raise too_many_rows(most_rows)
        if characters > MOST_WORKBOOK_BYTES:
            raise ForeignTableError(f"holds more than {MOST_WORKBOOK_BYTES:,} characters; save it as CSV")
    while rows and not rows[-1]:
        rows.pop()
    return rows


def _format_cell(value: object) -> str:
    """Return a cell as a spreadsheet exports it: 15 significant digits, and dates in ISO 8601."""
    if isinstance(value, str):
        return _ESCAPE.sub(lambda found: chr(int(found[1], 16)), value)
    if isinstance(value, bool):
        return str(value).upper()
    if isinstance(value, float):
        return f"{value:.15g}"
    if isinstance(value, dt.datetime) and value.time() == dt.time():
        return value.date().isoformat()
    return "" if value is None else str(value)
