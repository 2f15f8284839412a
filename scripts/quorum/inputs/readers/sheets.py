"""The cells of one sheet of a workbook as text, with what a CSV file cannot have: merges, formulas and hidden rows."""

from __future__ import annotations

import sys
from bisect import bisect_right
from collections import defaultdict
from dataclasses import dataclass, field

from openpyxl.utils.cell import column_index_from_string, range_boundaries

from quorum.inputs.readers.limits import (
    MOST_COLUMNS,
    MOST_WORKBOOK_BYTES,
    ForeignTableError,
    too_many_columns,
    too_many_rows,
)
from quorum.inputs.readers.number_formats import DATE, MIDNIGHT, classify_format, format_iso_date, format_number
from quorum.inputs.readers.xlsx import TRUE, Attributes, SheetPart, Workbook, unescape

_POINTER, _ROW = 8, 150
"""Bytes of memory for a cell without its text, and for a row without its cells."""
Cell = tuple[int, int]
"""A row, counted from 1, and a column, counted from 0."""


@dataclass
class Sheet:
    """The rows that have a value, by their numbers. Each row ends with its last value."""

    rows: dict[int, list[str]] = field(default_factory=dict)
    hidden_rows: set[int] = field(default_factory=set)
    hidden_columns: list[range] = field(default_factory=list)
    filled_by_merge: list[Cell] = field(default_factory=list)
    merged_across: list[Cell] = field(default_factory=list)
    uncalculated: list[Cell] = field(default_factory=list)
    """Formulas whose stored result is absent, or is a placeholder."""
    doubtful_zeros: list[Cell] = field(default_factory=list)
    """Formulas that store 0, in a workbook that asks to be recalculated but has other results too."""


def read_sheet(book: Workbook, part: SheetPart, most_rows: int, stops_early: bool = False) -> Sheet:
    """Return the sheet. More than `most_rows` filled rows are a ForeignTableError, unless it `stops_early`."""
    parser = _SheetParser(book)
    runs, stored, is_formula = list[str](), None, False
    for parent, name, attributes, text in book.iter_elements(part.member):
        if name == "v":
            stored = text
        elif name == "c":
            if stored or runs or is_formula or "r" not in attributes:
                parser.add_cell(attributes, "".join(runs) if runs else stored, is_formula)
            else:
                parser.position = attributes["r"]
            runs, stored, is_formula = [], None, False
        elif name == "t" and parent in ("is", "r"):
            runs.append(text)
        elif name == "f" and parent == "c":
            is_formula = True
        elif name == "row" and parent == "sheetData":
            parser.end_row(attributes)
            if len(parser.sheet.rows) > most_rows:
                if stops_early:
                    break
                raise too_many_rows(most_rows)
        elif name == "col" and attributes.get("hidden") in TRUE:
            parser.sheet.hidden_columns.append(range(int(attributes["min"]) - 1, int(attributes["max"])))
        elif name == "mergeCell":
            parser.merge(attributes["ref"])
    return parser.finish()


class _SheetParser:
    def __init__(self, book: Workbook) -> None:
        self.book, self.sheet = book, Sheet()
        self.position: str | int = 0
        """The last cell of this row: its name, or its column counted from 1. Cells need not state their place."""
        self._number = self._characters = 0
        self._row: list[str] = []
        self._numbers: list[int] = []
        self._marks: list[tuple[list[Cell], int]] = []
        self._zeros: list[Cell] = []
        self._has_results = False
        self._dates: dict[tuple[int, str], list[list[str]]] = defaultdict(list)

    def add_cell(self, attributes: Attributes, stored: str | None, is_formula: bool) -> None:
        self.position = _to_column(attributes["r"]) if "r" in attributes else _to_column(self.position) + 1
        column, kind = self.position - 1, attributes.get("t", "n")
        if is_formula:
            # A formula may give the empty text, but not an empty number.
            if stored is None or (not stored and kind != "str"):
                self._marks.append((self.sheet.uncalculated, column))
            elif stored in ("0", ""):
                self._marks.append((self._zeros, column))
            else:
                self._has_results = True
        style = int(attributes.get("s") or 0)
        code = self.book.formats[style] if 0 <= style < len(self.book.formats) else ""
        if not (text := self._format(stored, kind, code) if stored else ""):
            return
        if column >= MOST_COLUMNS:
            raise too_many_columns()
        gap = max(0, column + 1 - len(self._row))
        self._row.extend([""] * gap)
        self._row[column] = text
        self._count(text, _POINTER * gap + (0 if kind == "s" else sys.getsizeof(text)))
        if kind in ("n", "d") and classify_format(code) == DATE:
            self._dates[column, code].append(self._row)

    def _format(self, stored: str, kind: str, code: str) -> str:
        if kind == "s":
            return self.book.strings[int(stored)]
        if kind == "n":
            return format_number(stored.strip(), code, self.book.counts_from_1904)
        if kind == "b":
            return "TRUE" if stored in TRUE else "FALSE"
        return format_iso_date(stored, code) if kind == "d" else unescape(stored)

    def _count(self, text: str, size: int) -> None:
        self.book.reserve(size)
        # One shared string can fill any number of cells.
        self._characters += len(text)
        if self._characters > MOST_WORKBOOK_BYTES:
            raise ForeignTableError(f"holds more than {MOST_WORKBOOK_BYTES:,} characters; save it as CSV")

    def end_row(self, attributes: Attributes) -> None:
        self._number = int(float(attributes.get("r") or self._number + 1))
        for cells, column in self._marks:
            cells.append((self._number, column))
        self.book.reserve(_ROW * (len(self._marks) + bool(self._row)))
        if any(map(str.strip, self._row)):
            if self._number in self.sheet.rows:
                raise ValueError("a row occurs twice")
            self.sheet.rows[self._number] = self._row
            if attributes.get("hidden") in TRUE:
                self.sheet.hidden_rows.add(self._number)
        self._row, self._marks, self.position = [], [], 0

    def merge(self, reference: str) -> None:
        """Give a merged cell's value to each row that it covers. A row without a value of its own stays empty."""
        left, top, right, bottom = range_boundaries(reference)
        first, column = self.sheet.rows.get(top, []), left - 1
        if column >= len(first) or not (text := first[column]):
            return
        if right > left:
            self.sheet.merged_across.append((top, column))
        self._numbers = self._numbers or sorted(self.sheet.rows)
        for number in self._numbers[bisect_right(self._numbers, top) : bisect_right(self._numbers, bottom)]:
            row = self.sheet.rows[number]
            self._count(text, _ROW + _POINTER * max(0, left - len(row)))
            row.extend([""] * (left - len(row)))
            row[column] = text
            self.sheet.filled_by_merge.append((number, column))

    def finish(self) -> Sheet:
        for (column, _), rows in self._dates.items():
            # Where a date format hides the times of a column, a value without a time is midnight and not a whole day.
            if any(" " in row[column] for row in rows):
                for row in rows:
                    row[column] += MIDNIGHT if len(row[column]) == len("2024-12-31") else ""
        # Libraries that do not calculate store 0 for every formula, and ask the spreadsheet to recalculate.
        if self.book.recalculates_on_load:
            (self.sheet.doubtful_zeros if self._has_results else self.sheet.uncalculated).extend(self._zeros)
        self.sheet.rows = dict(sorted(self.sheet.rows.items()))
        return self.sheet


def _to_column(position: str | int) -> int:
    return position if isinstance(position, int) else column_index_from_string(position.rstrip("0123456789"))
