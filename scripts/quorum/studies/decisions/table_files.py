"""Read delivered files of answers into one table of text, with an account of whatever is left out."""

from __future__ import annotations

import io
import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq

from quorum.inputs.readers import foreign, limits
from quorum.inputs.readers.foreign import ForeignTableError, shown
from quorum.inputs.readers.reading import list_names, quote
from quorum.studies.decisions import answer_endings, json_records, request_rows, tool_logs
from quorum.studies.decisions.spreadsheet import MAX_ROWS, locate_rows, select_part

SOURCE, ROW = "@source", "@row"
"""Columns that every table has: the name of a row's file or sheet, and the row's position in it."""
_MAX_DEPTH, _MAX_ITEMS = 8, 10
_MAX_CELLS = 100_000_000
_EXPORTED_ID = r"(?i)p(?:\d+-)?[0-9a-f]{12}"


@dataclass(frozen=True)
class Delivery:
    """cells: text, under headings as `fold` gives them. numbers: each row's number in its file.

    remarks: sentences on what was read and left out. has_sheets: whether several sheets were joined.
    """

    cells: pd.DataFrame
    numbers: pd.Series
    remarks: Sequence[str] = ()
    warnings: Sequence[str] = ()
    has_sheets: bool = False

    @property
    def sources(self) -> pd.Series:
        """Each row's file or sheet, or "" if there is only one."""
        return self.cells[SOURCE].where(pd.Series(self.cells[SOURCE].nunique() > 1, self.cells.index), "")

    def locate(self, index: pd.Index) -> str:
        """Return a phrase such as: rows 2 to 5 of "a.csv"."""
        return locate_rows(zip(self.sources[index], self.numbers[index], strict=True))

    def is_export(self) -> bool:
        """Whether this is a sheet of Quorum's own prompts, however damaged."""
        own = self.cells.drop(columns=[SOURCE, ROW]).head(1_000)
        has_ids = any(cells.str.fullmatch(_EXPORTED_ID).any() for name, cells in own.items() if name == "id")
        return has_ids or {"id", "answer"} <= set(own) <= {"id", "prompt", "answer"} or set(own) == {"prompt", "answer"}


def fold(name: object) -> str:
    """Return a heading in the form in which it is matched."""
    return "_".join(foreign.same_form(str(name)).casefold().split())


def list_files(path: Path, settings: Mapping[str, Any]) -> list[Path]:
    """Return the file of answers and the further ones. settings: the section vignettes."""
    return list(dict.fromkeys([path, *map(Path, settings.get("further_answers_files", ()))]))


def read(path: Path, settings: Mapping[str, Any]) -> Delivery:
    """Return the rows of all files of answers. Raises ForeignTableError."""
    files, parts = list_files(path, settings), []
    names = [file.name for file in files]
    size = 0
    for file in files:
        name = (file.name if names.count(file.name) == 1 else str(file)) if len(files) > 1 else ""
        try:
            members, others = json_records.list_folder(file) if file.is_dir() else ([file], [])
            if (size := size + sum(member.stat().st_size for member in members)) > limits.MOST_BYTES:
                raise ForeignTableError(
                    f"the answers take {size:,} bytes, and the limit is {limits.MOST_BYTES:,}; keep only one model's "
                    "rows, and the columns with the case, the group and the answer"
                )
            if file.is_dir():
                sources = {str(name / member.relative_to(file)): member for member in members}
                remarks = [f"Files that were not read: {list_names(others)}."] if others else []
                parts.append(_read_json(sources, settings, remarks, is_folder=True))
            else:
                parts += _read_file(file, name, settings)
        except ForeignTableError as error:
            raise ForeignTableError(f"{f'in {quote(name)}: ' * bool(name)}{error}") from error
    if sum(len(part.cells) for part in parts) > MAX_ROWS:
        raise limits.too_many_rows(MAX_ROWS)
    cells = pd.concat([part.cells for part in parts], ignore_index=True).fillna("")
    named = [*(settings.get(f"{kind}_columns", ()) for kind in ("case", "group", "answer")), settings.get("where", ())]
    for name in {fold(re.split("!?=", word)[0]) for words in named for word in words} - set(cells):
        cells = _open_json_cells(cells, name)
    remarks = [line for part in parts for line in part.remarks]
    for name in map(fold, settings.get("answer_columns", ())):
        # A block's position depends on whether reasoning precedes it.
        message = re.sub(r"(?:\.\d+\.content)?\.\d+\.text$", "", name)
        message = message if message in cells else re.sub(r"\.\d+\.text$", "", name)
        has_blocks = f"{message}.0.type" in cells or message.endswith("parts")
        if has_blocks and message in cells and not (name in cells and cells[name].equals(cells[message])):
            cells[name] = cells[message]
            remarks.append(f"The answers are all text blocks of {quote(message)}, without the reasoning.")
    return Delivery(
        cells,
        pd.concat([part.numbers for part in parts], ignore_index=True),
        list(dict.fromkeys(remarks)),
        [line for part in parts for line in part.warnings],
        len(parts) > len(files),
    )


def _read_file(path: Path, name: str, settings: Mapping[str, Any]) -> list[Delivery]:
    with path.open("rb") as file:
        is_parquet = file.read(4) == b"PAR1"
    if is_parquet:
        return [_tabulate(((name or path.name, *each) for each in _read_parquet(path.read_bytes()).items()), settings)]
    if json_records.is_json(path):
        return [_read_json({name or path.name: path}, settings, [])]
    if settings.get("rows"):
        raise ForeignTableError("is not a JSON file; leave out --rows")
    return _read_sheets(path.read_bytes(), name, settings)


def _tabulate(records: Iterable[tuple[str, int, Any]], settings: Mapping[str, Any]) -> Delivery:
    """Flatten records, each of which comes with its source and its number there. Each sample gets a row."""
    rows, numbers, sources, keys = [], [], [], dict[str, str]()
    path = request_rows.find_samples(list(map(fold, settings.get("answer_columns", ()))))
    samples = (
        (source, number, own) for source, number, record in records for own in request_rows.split_samples(record, path)
    )
    for source, number, record in samples:
        rows.append({keys.setdefault(key, key): value for key, value in _flatten(tool_logs.prepare(record))})
        numbers.append(number)
        sources.append(source)
        if len(keys) > limits.MOST_COLUMNS:
            raise limits.too_many_columns()
        if len(rows) > MAX_ROWS:
            raise limits.too_many_rows(MAX_ROWS)
        if len(rows) * len(keys) > _MAX_CELLS:
            raise ForeignTableError(f"has more than {_MAX_CELLS:,} cells; delete the fields that you do not need")
    table = _build(pd.DataFrame(rows, dtype=object), numbers, "")
    table.cells[SOURCE] = pd.Series(sources, dtype="str")
    table.cells[ROW] = table.numbers.groupby(table.cells[SOURCE]).rank(method="dense").astype(int).astype("str")
    if table.cells.duplicated([SOURCE, ROW]).any():
        return replace(table, remarks=[f"Each sample in {quote('.'.join(path))} is read as a row."])
    return table


def _read_parquet(content: bytes) -> dict[int, Any]:
    try:
        foreign.require_parquet_limits(pq.read_metadata(io.BytesIO(content)), MAX_ROWS)
        return dict(enumerate(pq.read_table(io.BytesIO(content)).to_pylist(), start=1))
    except (pa.ArrowException, OSError) as error:
        raise ForeignTableError(f"is not valid Parquet ({shown(str(error))}); write it again") from error


def _read_json(
    files: Mapping[str, Path], settings: Mapping[str, Any], remarks: list[str], is_folder: bool = False
) -> Delivery:
    named = {fold(name) for kind in ("case", "group", "answer") for name in settings.get(f"{kind}_columns", ())}
    if is_folder and not named:  # A file with the usual keys is one row, whatever lists it also has.
        named = {"case", "group", "answer"}

    def has_columns(row: dict[str, Any]) -> bool:
        return bool(named) and named <= {SOURCE, ROW, *(fold(key) for key, _ in _flatten(row))}

    def list_records() -> Iterator[tuple[str, int, Any]]:
        for source, path in files.items():
            try:
                records, place = json_records.read(path, settings.get("rows", ""), has_columns, is_folder)
                remarks.extend([f"The rows are those of the list {quote(place)} (--rows)."] * bool(place))
                yield from ((source, *each) for each in records)
            except OSError as error:
                raise ForeignTableError(f"{shown(source)} cannot be read ({error.strerror}); check it") from error
            except ForeignTableError as error:
                raise ForeignTableError(f"in {shown(source)}: " * is_folder + str(error)) from error

    table = _tabulate(list_records(), settings)
    return replace(table, remarks=[*remarks, *table.remarks])


def _read_sheets(content: bytes, name: str, settings: Mapping[str, Any]) -> list[Delivery]:
    """Read the chosen sheet, or else the first one and all others with the same columns."""
    selection = select_part(settings, settings.get("answer_columns") or ("answer",))
    first = foreign.read_csv(content, selection.names[0], MAX_ROWS, True, selection)
    tables, others = [first], [] if selection.sheet else first.reading.other_sheets
    for sheet in others:
        with suppress(ForeignTableError):  # The warning below names it.
            table = foreign.read_csv(content, selection.names[0], MAX_ROWS, True, replace(selection, sheet=sheet))
            fewer, more = sorted((set(map(fold, own.header)) for own in (first, table)), key=len)
            tables += [table] * (fewer == more or (fewer < more and len(fewer) > 2))
    unread = [quote(sheet) for sheet in others if sheet not in [table.reading.sheet for table in tables]]
    parts = []
    for table in tables:
        reading = table.reading
        source = ", ".join(filter(None, [name, reading.sheet * (len(tables) > 1)]))
        phrases = [own for own in reading.left_out if len(tables) == 1 or not own.startswith("sheet")]
        remarks = [*(f"left out {own}" for own in phrases), *reading.remarks]
        warnings = [line for line in reading.warnings if not line.startswith("only the sheet")]
        if unread and table is first:
            option = selection.name_option("sheet")
            warnings.append(f"sheets with other columns are not read: {', '.join(unread)}. Choose one with {option}")
        where = f" {quote(source)}" if source else " the file"
        parts.append(
            replace(
                _build(pd.DataFrame(table.rows, columns=table.header, dtype=object), table.row_numbers, source),
                remarks=[f"In{where}: {'; '.join(remarks)}."] * bool(remarks),
                warnings=[f"in{where}, {line}" if source else line for line in warnings],
            )
        )
    return parts


def _build(table: pd.DataFrame, numbers: Sequence[int], source: str) -> Delivery:
    names = pd.Series([fold(name) or "unnamed" for name in table.columns], dtype="str")
    # A repeated heading gets a number, so that the user can name either column.
    copies = names.groupby(names).cumcount()
    table.columns = [f"{name}#{copy + 1}" if copy else name for name, copy in zip(names, copies, strict=True)]
    cells = table.map(to_text).astype("str").assign(**{SOURCE: source, ROW: list(map(str, range(1, len(table) + 1)))})
    return Delivery(cells, pd.Series(numbers, dtype=int))


def to_text(cell: Any) -> str:
    """Return a cell, or a flag's value that is compared with cells."""
    text = "" if foreign.is_missing(cell) else foreign.same_form(str(cell).strip())
    # A column of integers with a missing value is saved as 1.0, 2.0 and so on.
    return text[:-2] if text.endswith(".0") and text[:-2].isdecimal() else text


def _flatten(value: Any, prefix: str = "", depth: int = 0) -> Iterator[tuple[str, Any]]:
    """Yield each nested field under a name such as choices.0.text."""
    if isinstance(value, dict | list) and (
        depth < _MAX_DEPTH or (depth == _MAX_DEPTH and prefix.endswith(".function"))
    ):
        if isinstance(value, list) and (text := tool_logs.join_blocks(prefix, value)) is not None:
            yield prefix, text
        parts = tool_logs.add_tool_calls(value).items() if isinstance(value, dict) else enumerate(value[:_MAX_ITEMS])
        for key, part in parts:
            yield from _flatten(part, f"{prefix}.{key}" if prefix else str(key), depth + 1)
        if isinstance(value, list) and len(value) > _MAX_ITEMS:  # This lists the rest among the unused columns.
            yield f"{prefix}.{_MAX_ITEMS}_and_later", ""
    else:
        yield prefix, "" if isinstance(value, dict | list) else value


def _open_json_cells(cells: pd.DataFrame, name: str) -> pd.DataFrame:
    """Add a column such as reply.level, if the column reply holds JSON as text, and any finish reasons in it."""
    outer = max((own for own in cells if name.startswith(f"{own}.")), key=len, default="")
    wanted = (name, request_rows.find_second_sample(name))

    def extract(text: str) -> dict[str, str]:
        with suppress(ValueError, RecursionError):
            fields = _flatten(json.loads(text[text.index("{") : text.rindex("}") + 1]), outer)
            folded = ((fold(key), value) for key, value in fields)
            return {key: to_text(value) for key, value in folded if key in wanted or answer_endings.REASON.search(key)}
        return {}

    found = pd.DataFrame(list(map(extract, cells.get(outer, ()))), dtype="str").fillna("")
    return cells.assign(**{own: found[own] for own in found if own not in cells and (found[own] != "").any()})
