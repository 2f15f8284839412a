"""Files that other people's programs wrote, read as they come, and refused in words where they cannot be right."""

from __future__ import annotations

import csv
import io
import json
import re
import zipfile
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.inputs.readers import fences, header, layout, limits, quoting
from quorum.inputs.readers.limits import MOST_COLUMNS, MOST_ROWS, ForeignTableError
from quorum.inputs.readers.names import places_of as places_of
from quorum.inputs.readers.names import plain_name, same_form
from quorum.inputs.readers.reading import Reading, Selection, list_rows
from quorum.inputs.readers.table import ForeignTable, is_used, select_columns, tidy_table
from quorum.storage.plain import escaped

CSV, JSON_LINES, PARQUET = "csv", "jsonl", "parquet"
_FORMS = {
    ".csv": CSV,
    ".tsv": CSV,
    ".xlsx": CSV,
    ".jsonl": JSON_LINES,
    ".ndjson": JSON_LINES,
    ".parquet": PARQUET,
    ".pq": PARQUET,
}

_ZIP = b"PK\x03\x04"
# What the first bytes of a file say that it is, whatever its name.
_KINDS = {
    _ZIP: "is an Excel or zip file: give it the extension .xlsx, or unzip it",
    b"\xd0\xcf\x11\xe0": "is an old or encrypted Excel file: save the sheet as .xlsx or CSV",
    b"PAR1": "is a Parquet file: give it the extension .parquet",
}
_SPACED_HEADER = re.compile(r'"[^"\n]+"(?: "[^"\n]+")+\r?')
_CUT_SHORT = r"\d(?:[.,]\d+e\+?|e\+)\d+"
_PERHAPS_CUT_SHORT = r"\de\d\d"


def is_workbook(path: Path) -> bool:
    """Whether a file is named as an Excel workbook, or is one. A messenger may drop the extension."""
    if path.suffix.lower() in (".xlsx", ".xlsm"):
        return True
    if not path.is_file():
        return False
    try:
        with path.open("rb") as file:
            return file.read(len(_ZIP)) == _ZIP and "xl/workbook.xml" in zipfile.ZipFile(file).namelist()
    except (OSError, ValueError, NotImplementedError, zipfile.BadZipFile):
        return False


def form_of(path: str | Path) -> str:
    """CSV, JSON_LINES or PARQUET, by the ending of the name. Raises ForeignTableError for another ending."""
    endings = [ending.lower() for ending in Path(path).suffixes]
    ending = endings[-2] if endings[-1:] == [".gz"] and len(endings) > 1 else "".join(endings[-1:])
    if ending not in _FORMS and is_workbook(Path(path)):
        return CSV
    if ending not in _FORMS or (_FORMS[ending] == PARQUET and endings[-1] == ".gz"):
        raise refuse_extension(Path(path), sorted(_FORMS))
    return _FORMS[ending]


def refuse_extension(path: Path, known: Sequence[str]) -> ForeignTableError:
    """Return the error for a file whose name has none of the known extensions."""
    if path.suffix.lower() in (".ods", ".xls", ".numbers"):
        return ForeignTableError("is a kind of spreadsheet that Quorum cannot read. Open it, and save it as .xlsx")
    others = ", ".join(extension for extension in known if extension not in (".xlsx", ".csv"))
    return ForeignTableError(
        "is not a kind of file that Quorum reads. Put its rows into a spreadsheet, and save that as .xlsx or .csv "
        f"(also read: {others})"
    )


def shown(value: object, characters: int = 200) -> str:
    """A value as a table, a terminal or a log shows it: its first characters, control and invisible ones escaped."""
    if is_missing(value):
        return ""
    return escaped((value if isinstance(value, str) else repr(value))[:characters])


def is_missing(value: object) -> bool:
    """Whether a cell of a frame holds nothing: None, NaN, NaT or NA."""
    return value is None or value is pd.NA or value is pd.NaT or (isinstance(value, float) and value != value)


def are_cut_short(ids: pd.Series) -> pd.Series:
    """Which of the texts are ids that a spreadsheet cut short, as 1.23E+11. 1E11 is one where all are numbers."""
    short = ids.str.fullmatch(_CUT_SHORT, case=False)
    perhaps = ids.str.fullmatch(_PERHAPS_CUT_SHORT, case=False)
    return short | perhaps if perhaps.any() and pd.to_numeric(ids, errors="coerce").notna().all() else short


def decoded(content: bytes) -> str:
    """The text of a file in UTF-8 or UTF-16, packed by gzip or not.

    Raises ForeignTableError for other files, and for more than MOST_ROWS lines outside of quotation marks.
    """
    content = limits.unpack(content)
    if kind := next((words for first, words in _KINDS.items() if content.startswith(first)), ""):
        raise ForeignTableError(kind)
    try:
        text = content.decode(json.detect_encoding(content))
    except UnicodeDecodeError as error:
        line = error.object.count(b"\n", 0, error.start) + 1
        raise ForeignTableError(f"line {line}: {limits.explain_encoding(error)}") from error
    if _count_lines(text) > MOST_ROWS and (lines := _count_lines(re.sub(r'"[^"]*"', "", text))) > MOST_ROWS:
        raise ForeignTableError(f"has {lines:,} rows, but a text file may have at most {MOST_ROWS:,}; split the file")
    return text


def unfence(text: str, reading: Reading) -> str:
    """Return a file's text without a Markdown code fence around it. reading: is told of any words outside."""
    text, outside = fences.unwrap(text)
    if outside:
        reading.warnings.append(f"the text outside of the code fence is left out ({list_rows(outside)})")
    return text


def _count_lines(text: str) -> int:
    return text.count("\n") + (text.count("\r") - text.count("\r\n") if "\r" in text else 0)


def read_csv(
    content: bytes,
    column: str = "",
    most_rows: int = MOST_ROWS,
    may_be_short: bool = False,
    selection: Selection | None = None,
) -> ForeignTable:
    """The table in the bytes of a CSV file with a header, as any spreadsheet saves it, or of an .xlsx workbook.

    What separates its columns (commas, semicolons, tabs or vertical bars) is told by the rows: `layout`. column: the
    name of a column of prose, where there is one. selection: the sheet, the header's row and the expected columns.
    Blank rows and columns count for nothing. Whatever else is left out is listed in the table's `reading`.

    Raises ForeignTableError: other text than `decoded` takes, a quotation mark that is never closed, a row with more or
    fewer fields than the header (unless rows `may_be_short`), more than `most_rows` rows or MOST_COLUMNS columns, two
    rows that could be the header, and what `workbook` refuses.
    """
    selection = selection or Selection(names=[column] if column else [])
    table = parse_table(content, column, most_rows, selection, may_be_short)
    select_columns(table, selection, table.reading)
    return table


def parse_table(
    content: bytes, column: str, most_rows: int, selection: Selection, may_be_short: bool = False
) -> ForeignTable:
    """As `read_csv`, for a caller that chooses its columns afterwards, and then calls `select_columns`."""
    reading = Reading()
    try:
        if content.startswith(_ZIP):
            table = _read_workbook(content, most_rows, selection, reading)
        else:
            table = _read_text(unfence(decoded(content), reading), column, most_rows, may_be_short, selection, reading)
        return tidy_table(table, most_rows, selection)
    except MemoryError:
        pass  # The error is raised outside, so that its traceback does not keep the cells in memory.
    raise ForeignTableError("does not fit into this machine's memory; split the file")


def _read_workbook(content: bytes, most_rows: int, selection: Selection, reading: Reading) -> ForeignTable:
    from quorum.inputs.readers import workbook  # It imports openpyxl, which most jobs do not need.

    grid = workbook.read_grid(content, most_rows, selection, reading)
    if not grid.rows:
        workbook.check_cells(grid, (), reading)
        return ForeignTable([], [], reading=reading)
    if selection.header_row:
        reading.header_row = selection.header_row
    else:
        places = header.find_header(grid.rows[: header.SAMPLE_ROWS], selection.names)
        reading.header_row = _require_one_header([grid.numbers[place] for place in places], selection, reading)
    if reading.header_row not in grid.numbers:
        raise _empty_header(selection)
    above = grid.numbers.index(reading.header_row)
    names = tuple(grid.rows[above])

    def check_cells(used: Selection, account: Reading) -> None:
        workbook.check_cells(grid, [place for place, name in enumerate(names) if is_used(name, used)], account)

    _note_titles(grid.numbers[:above], reading)
    rows = grid.rows[above + 1 :]
    return ForeignTable(list(names), rows, ",", grid.numbers[above + 1 :], reading=reading, check_cells=check_cells)


def _read_text(
    text: str, column: str, most_rows: int, may_be_short: bool, selection: Selection, reading: Reading
) -> ForeignTable:
    # The limit of the csv module is global; a field as long as the file must still reach whoever checks its length.
    limit = csv.field_size_limit(max(len(text), 1))
    rows: list[list[str]] = []
    lines, numbers, titles, begins = [], [], [], 1
    try:
        hidden = text.startswith(("sep=", '"sep='))  # A spreadsheet does not show that line.
        told = selection.header_row - 1 + hidden if selection.header_row else None
        separator, places, text = _layout(text, selection.names, told)
        first = _require_one_header([place + 1 - hidden for place in places], selection, reading)
        separator = quoting.choose_separator(text, separator, places[0], selection.file_name)
        is_literal = quoting.keeps_marks(text, separator, places[0], selection.file_name, bool(column), reading)
        stream = io.StringIO(text, newline="")
        reader = csv.reader(
            stream, strict=True, delimiter=separator, quoting=csv.QUOTE_NONE if is_literal else csv.QUOTE_MINIMAL
        )
        for number, fields in enumerate(reader, start=1 - hidden):
            if number < first:
                titles += [number] if any(map(str.strip, fields)) else []
            # In a table of one column an empty cell is a row, and cannot be told from a line of blanks.
            elif any(map(str.strip, fields)) or (rows and len(fields) == len(rows[0]) == 1):
                rows.append(fields)
                lines.append(begins)
                numbers.append(number)
                if len(rows) > most_rows + header.MOST_HEADERS:
                    raise limits.too_many_rows(most_rows)
                if len(fields) > MOST_COLUMNS and any(map(str.strip, fields[MOST_COLUMNS:])):
                    raise limits.too_many_columns()
            begins = reader.line_num + 1
    except csv.Error as error:
        what = "opens a quotation mark that is not closed" if "unexpected end" in str(error) else f"{error}"
        raise ForeignTableError(f"line {begins}: {what}; check its double quotes") from error
    finally:
        csv.field_size_limit(limit)
    if selection.header_row and numbers[:1] != [selection.header_row]:
        raise _empty_header(selection)
    if not rows:
        return ForeignTable([], [], reading=reading)
    reading.header_row, width = numbers[0], len(rows[0])
    _note_titles(titles, reading)
    if has_row_names := layout.has_row_names(rows, text, separator, has_prose=bool(column)):
        rows[1:] = [fields[1:] for fields in rows[1:]]
        reading.left_out.append("the row names in the first column")
    if any(len(fields) != width for fields in rows):
        layout.fill_up(rows, width, may_be_short, column, text)
        for fields, line in zip(rows, lines, strict=True):
            if len(fields) != width:
                raise ForeignTableError(_unequal(fields, line, width, separator) + reading.explain(selection))
    return ForeignTable(rows[0], rows[1:], separator, numbers[1:], has_row_names, reading)


def _require_one_header(numbers: Sequence[int], selection: Selection, reading: Reading) -> int:
    if len(numbers) > 1:
        raise ForeignTableError(
            f"{list_rows(numbers)} could each be the header; choose one with {selection.name_option('header_row')}"
            + reading.explain(selection)
        )
    return numbers[0]


def _empty_header(selection: Selection) -> ForeignTableError:
    option = selection.name_option("header_row")
    return ForeignTableError(f"row {selection.header_row} is empty, so it cannot be the header; correct {option}")


def _note_titles(numbers: Sequence[int], reading: Reading) -> None:
    if numbers:
        reading.left_out.append(f"{list_rows(numbers)} above the header")


def json_rows(content: bytes, most_rows: int = MOST_ROWS) -> Iterator[tuple[int, dict[str, Any]]]:
    """The objects in the bytes of a JSON lines file, each with the number of its line.

    Keys are matched as the headings of a CSV file are: one in other capitals gets the spelling that came first.
    Raises ForeignTableError: other text than `decoded` takes, a line that holds no object.
    """
    return unify_keys(_parse_json_lines(content), most_rows)


def _parse_json_lines(content: bytes) -> Iterator[tuple[int, dict[str, Any]]]:
    text, _ = fences.unwrap(decoded(content), is_json=True)
    for number, line in enumerate(io.StringIO(text, newline=None), start=1):
        if not line.strip():
            continue
        try:
            row = json.loads(line)
        except (ValueError, RecursionError) as error:
            raise ForeignTableError(f"line {number}: is not JSON ({error}); write one object per line") from error
        if not isinstance(row, dict):
            raise ForeignTableError(f'line {number}: is not a JSON object; write one such as {{"text": "..."}}')
        yield number, row


def unify_keys(rows: Iterable[tuple[int, dict[str, Any]]], most_rows: int) -> Iterator[tuple[int, dict[str, Any]]]:
    """Yield numbered objects with one spelling of each key. Raises ForeignTableError for too many rows or keys."""
    spellings = dict[str, str]()
    known = dict[tuple[str, ...], list[str]]()
    for count, (number, row) in enumerate(rows, start=1):
        if count > most_rows:
            raise limits.too_many_rows(most_rows)
        if (keys := tuple(row)) not in known:
            known[keys] = _match_keys(keys, spellings)
        yield number, dict(zip(known[keys], row.values(), strict=True))


def _match_keys(keys: Sequence[str], spellings: dict[str, str]) -> list[str]:
    """Return the name of each key, and add new ones to `spellings`. Keys of one line that differ in case stay apart."""
    names = [plain_name(key) for key in keys]
    counts = Counter(name.casefold() for name in names)
    matched = [spellings.setdefault(name.casefold(), name) if counts[name.casefold()] == 1 else name for name in names]
    if len(spellings) > MOST_COLUMNS:
        raise limits.too_many_columns()
    return matched


def require_parquet_limits(metadata: Any, most_rows: int = MOST_ROWS) -> None:
    """Raise ForeignTableError if a Parquet file's metadata state more rows, columns or bytes than are read."""
    if metadata.num_rows > most_rows:
        raise limits.too_many_rows(most_rows)
    if metadata.num_columns > MOST_COLUMNS:
        raise limits.too_many_columns()
    if sum(metadata.row_group(k).total_byte_size for k in range(metadata.num_row_groups)) > limits.MOST_BYTES:
        raise ForeignTableError(f"holds more than {limits.MOST_BYTES:,} bytes when decompressed; split it")


def read_frame(path: str | Path) -> pd.DataFrame:
    """The table in a CSV file that people edit, such as an axis pack's, its columns of the types that pandas finds.

    Blanks around a cell are none of it. An empty one is missing; "null" and "NA" are words like any other. Names of
    columns are in small letters.

    Raises ForeignTableError, which names the file, for one that is empty and for all that `read_csv` refuses.
    """
    try:
        table = read_csv(Path(path).read_bytes())
        if not table.header:
            raise ForeignTableError("is empty")
    except ForeignTableError as error:
        raise ForeignTableError(f"{path}: {error}") from error
    if table.separator != ",":
        layout.write_points(table.rows)
    written = io.StringIO(newline="")
    csv.writer(written).writerows([[name.lower() for name in table.header], *map(_tidy, table.rows)])
    written.seek(0)
    return pd.read_csv(written, keep_default_na=False, na_values=[""])


def _tidy(cells: Iterable[str]) -> list[str]:
    return [same_form(cell).replace("\xa0", " ").strip() for cell in cells]


def _layout(text: str, names: Sequence[str], place: int | None) -> tuple[str, list[int], str]:
    """`layout.layout`, and the text without the line by which Excel is told what separates the columns (sep=;)."""
    first = text[: text.find("\n") + 1 or None].removesuffix("\n")
    if told := re.fullmatch(r'"?sep=([,;\t|])"?\r?', first):
        text = text[len(first) :]
        return *layout.layout(text, names, told[1], place), text
    if _SPACED_HEADER.fullmatch(first):  # R's write.table separates by spaces unless it is told otherwise.
        return " ", [place or 0], text
    return *layout.layout(text, names, header=place), text


def _unequal(fields: list[str], line: int, width: int, separator: str) -> str:
    name = layout.SEPARATORS.get(separator, "space")
    if len(fields) == width + 1 and not fields[-1].strip():
        return f"line {line}: the row ends in a {name}, but the header does not; delete the trailing {name}s"
    return (
        f"line {line}: has {len(fields)} fields where the header has {width}; put double quotes around a text that has "
        f"{name}s or line breaks, and delete any notes below the table"
    )
