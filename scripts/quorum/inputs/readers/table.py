"""The table of a CSV file or a workbook, and the rules for its rows and columns that hold for both."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace

from quorum.inputs.readers import header, limits
from quorum.inputs.readers.limits import ForeignTableError
from quorum.inputs.readers.names import plain_name
from quorum.inputs.readers.reading import Reading, Selection, list_names, list_rows

_GUARD = re.compile(r"^'(?=[=+\-@\t\r])")


@dataclass(frozen=True)
class ForeignTable:
    """A CSV file: the names of its columns (NFC), its rows, and what separates the columns.

    row_numbers: the number that a spreadsheet shows beside each row. has_row_names: the file has a first column
    without a header, as R writes it, which was left out. reading: the account of what was read.
    check_cells: for a workbook, reports on the cells of the selected columns (`workbook.check_cells`).
    """

    header: list[str]
    rows: list[list[str]]
    separator: str = ","
    row_numbers: Sequence[int] = ()
    has_row_names: bool = False
    reading: Reading = field(default_factory=Reading)
    check_cells: Callable[[Selection, Reading], None] | None = field(default=None, compare=False)


def is_used(name: str, selection: Selection) -> bool:
    """Whether the values of the column with this name matter."""
    names = selection.dropped if selection.uses_others else selection.names
    return (plain_name(name).casefold() in {plain_name(known).casefold() for known in names}) != selection.uses_others


def tidy_table(table: ForeignTable, most_rows: int, selection: Selection) -> ForeignTable:
    """Return the table without empty columns and without the rows that are headers too."""
    if not table.header:
        return table
    rows, numbers, reading = [table.header, *table.rows], list(table.row_numbers), table.reading
    kept = [place for place in range(len(table.header)) if any(row[place].strip() for row in rows)]
    for row in rows:
        if len(kept) < len(row):
            row[:] = [row[place] for place in kept]
        # An apostrophe before what would be a formula only keeps a spreadsheet from calculating it (tables.write_csv).
        for place, cell in enumerate(row):
            if cell[:1] == "'":
                row[place] = _GUARD.sub("", cell)
    names = [plain_name(name) for name in rows.pop(0)]
    if skipped := header.count_further_headers(names, rows):
        reading.left_out.append(f"the survey's headings in {list_rows(numbers[:skipped])}")
        del rows[:skipped], numbers[:skipped]
    elif rows and not selection.header_row and header.may_be_questions(names, rows):
        reading.warnings.append(
            f"row {numbers[0]} is read as a response; if it holds the survey's questions, delete it. If not, set "
            f"{selection.name_option('header_row')} to {reading.header_row}"
        )
    if repeated := _find_repeated_headers(names, rows, numbers):
        reading.left_out.append(f"the repeated header in {list_rows(repeated)}")
        rows = [row for row, number in zip(rows, numbers, strict=True) if number not in repeated]
        numbers = [number for number in numbers if number not in repeated]
    if len(rows) > most_rows:
        raise limits.too_many_rows(most_rows)
    return replace(table, header=names, rows=rows, row_numbers=numbers)


def select_columns(table: ForeignTable, selection: Selection, reading: Reading) -> None:
    """Add to `reading` the unused columns, and what is doubtful about the others. Raises ForeignTableError."""
    if table.check_cells:
        table.check_cells(selection, reading)
    if unused := [name for name in table.header if not is_used(name, selection)]:
        reading.left_out.append(list_names(unused, "column"))


def _find_repeated_headers(names: Sequence[str], rows: Sequence[list[str]], numbers: Sequence[int]) -> set[int]:
    """Return the numbers of the rows that repeat the header, as where two files were joined."""
    folded = [header.fold(name) for name in names]
    known, longest, repeated = set(folded), max(map(len, names)) + 8, set()
    for row, number in zip(rows, numbers, strict=True):
        if len(row[0]) <= longest and header.fold(row[0]) in known:
            cells = [header.fold(plain_name(cell)) for cell in row]
            if cells == folded:
                repeated.add(number)
            elif sorted(cells) == sorted(folded):
                raise ForeignTableError(
                    f"row {number} of the file is a header with the columns in another order; join the files by name"
                )
    return repeated
