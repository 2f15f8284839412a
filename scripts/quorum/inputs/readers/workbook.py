"""The table on one sheet of an .xlsx workbook, as rows of text that are then read by the rules for CSV files."""

from __future__ import annotations

import zipfile
import zlib
from bisect import bisect_left
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from xml.parsers.expat import ExpatError

from openpyxl.utils.cell import get_column_letter

from quorum.inputs.readers import header
from quorum.inputs.readers.limits import ForeignTableError, TooManyRowsError, UncalculatedFormulaError, too_many_rows
from quorum.inputs.readers.reading import Reading, Selection, list_names, list_rows, quote
from quorum.inputs.readers.sheets import Cell, Sheet, read_sheet
from quorum.inputs.readers.xlsx import SheetPart, Workbook

_DAMAGE = (
    *(zipfile.BadZipFile, zlib.error, ExpatError, EOFError, OSError, RuntimeError),
    *(LookupError, ValueError, TypeError, OverflowError),
)
# LibreOffice keeps the stored zeros when it opens such a file, and saves them as if they had been calculated.
_RECALCULATE = "open the workbook, recalculate all cells (Excel: Ctrl+Alt+F9; LibreOffice: Ctrl+Shift+F9) and save it"


@dataclass(frozen=True)
class Grid:
    """The filled rows of a sheet in its filled columns. numbers and columns give their places on the sheet."""

    rows: list[list[str]]
    numbers: list[int]
    columns: list[int]
    sheet: Sheet


def read_grid(content: bytes, most_rows: int, selection: Selection, reading: Reading) -> Grid:
    """Return the selected sheet, or else the first visible one that has a value. Other sheets are noted in `reading`.

    Raises ForeignTableError for a damaged workbook, an unknown sheet, a size beyond the limits, and where only another
    sheet has the first of the expected columns.
    """
    try:
        book = Workbook(content)
        part = _choose_sheet(book, selection, reading)
        # Titles and headers do not count towards a limit on rows.
        sheet = read_sheet(book, part, most_rows + header.SAMPLE_ROWS)
    except TooManyRowsError as error:
        raise too_many_rows(most_rows) from error
    except ForeignTableError:
        raise
    except _DAMAGE as error:
        raise ForeignTableError(
            "is not a readable .xlsx workbook: it is cut off, damaged, or another kind of file. Get a new copy, or "
            "save it again as .xlsx or as CSV"
        ) from error
    columns = sorted({place for row in sheet.rows.values() for place, cell in enumerate(row) if cell})
    book.reserve(8 * len(columns) * len(sheet.rows))
    rows = list(sheet.rows.values())
    for row in rows:
        if not len(row) == len(columns) == columns[-1] + 1:
            row[:] = [row[place] if place < len(row) else "" for place in columns]
    return Grid(rows, list(sheet.rows), columns, sheet)


def _choose_sheet(book: Workbook, selection: Selection, reading: Reading) -> SheetPart:
    parts = list({part.member: part for part in book.sheets}.values())
    samples = {part: read_sheet(book, part, header.SAMPLE_ROWS, stops_early=True) for part in parts}
    filled = [part for part in parts if samples[part].rows or samples[part].uncalculated]
    if selection.sheet:
        names = [part.name for part in parts]
        matching = [part for part in parts if header.fold(part.name) == header.fold(selection.sheet)]
        if not matching:
            raise ForeignTableError(f"has no sheet {quote(selection.sheet)}; it has the {list_names(names, 'sheet')}")
        chosen = matching[0]
    else:
        chosen = next((part for part in filled if part.is_visible), (filled or parts)[0])
    others = [part for part in filled if part != chosen]
    visible, hidden = ([part.name for part in others if part.is_visible == wanted] for wanted in (True, False))
    option = selection.name_option("sheet")
    is_chosen = selection.sheet or selection.header_row
    if not is_chosen and selection.names and not _has_heading(samples[chosen], selection.names):
        likely = [part.name for part in others if part.is_visible and _has_heading(samples[part], selection.names)]
        if likely:
            error = ForeignTableError(
                f"the first sheet, {quote(chosen.name)}, has no column {quote(selection.names[0])}, which is on the "
                f"{list_names(likely, 'sheet')}; choose the sheet with {option}"
            )
            error.likely_sheets = tuple(likely)
            raise error
    reading.sheet, reading.other_sheets = chosen.name, visible
    if visible and not selection.sheet:
        reading.warnings.append(
            f"only the sheet {quote(chosen.name)} is read, and not {list_names(visible)}; choose with {option}, or "
            "copy all rows to one sheet"
        )
    reading.left_out += [
        list_names(names, noun) for names, noun in ((visible, "sheet"), (hidden, "hidden sheet")) if names
    ]
    return chosen


def _has_heading(sheet: Sheet, names: Sequence[str]) -> bool:
    records = list(sheet.rows.values())
    return bool(records) and header.fold(names[0]) in map(header.fold, records[header.find_header(records, names)[0]])


def check_cells(grid: Grid, used: Collection[int], reading: Reading) -> None:
    """Note merged and hidden cells below the header, and raise ForeignTableError for a formula without a result.

    used: the places among the grid's columns whose values matter.
    """
    sheet, columns = grid.sheet, {grid.columns[place] for place in used}
    # Without its results, a column of formulas may be empty altogether, heading included.
    unused = set(grid.columns) - columns

    def select(cells: list[Cell]) -> list[Cell]:
        return sorted(cell for cell in cells if cell[0] > reading.header_row and cell[1] not in unused)

    if cells := select(sheet.uncalculated):
        raise UncalculatedFormulaError(
            f"cell {_name(cells[0])} has a formula that was never calculated; {_RECALCULATE}"
        )
    if cells := select(sheet.doubtful_zeros):
        reading.warnings.append(
            f"formulas that store 0 or nothing ({_list_cells(cells)}) may never have been calculated; if so, "
            f"{_RECALCULATE}"
        )
    if cells := select(sheet.filled_by_merge):
        reading.remarks.append(f"merged cells fill {list_rows(row for row, _ in cells)}")
    if cells := select(sheet.merged_across):
        reading.warnings.append(
            f"cells that are merged across columns ({_list_cells(cells)}) count for their first column only; unmerge "
            "them and fill in each column"
        )
    if rows := [row for row in sheet.hidden_rows if row > reading.header_row]:
        reading.warnings.append(f"hidden or filtered rows are read too ({list_rows(rows)}); delete them to omit them")
    ordered = sorted(columns)
    spans = (
        ordered[bisect_left(ordered, span.start) : bisect_left(ordered, span.stop)] for span in sheet.hidden_columns
    )
    if hidden := sorted({column for span in spans for column in span}):
        reading.remarks.append(
            f"including the {list_names([get_column_letter(c + 1) for c in hidden], 'hidden column')}"
        )


def _list_cells(cells: Sequence[Cell]) -> str:
    return _name(cells[0]) + (f" and {len(cells) - 1:,} more" if len(cells) > 1 else "")


def _name(cell: Cell) -> str:
    return f"{get_column_letter(cell[1] + 1)}{cell[0]}"
