"""The file of a user's own dataset as a frame: CSV, .xlsx, JSON Lines or Parquet."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq

from quorum.inputs.readers import cells, foreign
from quorum.inputs.readers.layout import write_points
from quorum.inputs.readers.reading import Reading, Selection, quote
from quorum.storage.plain import escaped

_NO_NAME = re.compile(r"(Unnamed: 0(\.\d+)?)?")  # the latter: what pandas makes of none


class OwnTableError(ValueError):
    """A table of the user's that cannot be taken; the message names file, column and row, and says what to do."""


@contextmanager
def named_errors(path: object, hint: str = "", row_hint: str = "") -> Iterator[None]:
    """Errors within are told as those of the file, followed by the hint, and by row_hint if they name a row."""
    try:
        yield
    except (ValueError, OverflowError, NotImplementedError) as error:  # the last two: pandas, of dates beyond 9999
        hint += row_hint if re.search(r"\brow \d", str(error)) else ""
        raise OwnTableError(escaped(f"{path}: {error}{hint}")) from error
    except MemoryError as error:
        remedy = "use fewer rows, or delete the columns that you do not need"
        raise OwnTableError(escaped(f"{path}: does not fit into this machine's memory; {remedy}")) from error


def read_entry(
    entry: Mapping[str, Any], path: str | Path, series_path: str | Path | None = None
) -> tuple[pd.DataFrame, pd.DataFrame | None]:
    """Return the table of an entry of minority.own_tables, and its series if there is a file for that."""

    def select(section: Mapping[str, Any], names: list[str], **usage: Any) -> Selection:
        return Selection(section.get("sheet", ""), section.get("header_row", 0), names, has_flags=False, **usage)

    names = [entry[key] for key in ("label", "group", "person") if entry.get(key)]
    dropped = [name for name in entry.get("drop") or () if name not in names]
    table = read_own(path, select(entry, names, dropped=dropped))
    if not series_path:
        return table, None
    names = [entry["series"].get(part, part) for part in ("value", "id", "time", "test")]
    return table, read_own(series_path, select(entry["series"], names, uses_others=False))


def read_own(path: str | Path, selection: Selection | None = None) -> pd.DataFrame:
    """The table in a CSV or .xlsx (as `foreign.read_csv` takes it), JSON lines or Parquet file.

    A CSV's cells stay text, as they are, but for decimal commas where semicolons or tabs part the columns. A named
    index of pandas is a column like any other; one without a name is left out. Raises OwnTableError: another suffix, a
    file that is absent, empty, damaged or in another encoding, a row with more or fewer fields than the header, a
    second header, a column without name, no rows. The frame's `attrs` say what was read (`Reading.attach`).
    """
    path, selection, reading = Path(path), selection or Selection(has_flags=False), Reading()
    with named_errors(path):
        form = foreign.form_of(path)
        try:
            content = path.read_bytes()
        except OSError as error:
            raise ValueError(f"cannot be read ({error.strerror or error}); check the path") from error
        if form == foreign.CSV:
            table, reading = _read_csv(content, selection)
        else:
            table = _read_json_lines(content) if form == foreign.JSON_LINES else _read_parquet(content)
    with named_errors(path, reading.explain(selection)):
        if table.empty:
            raise ValueError("has no rows")
        width, table = table.shape[1], _without_index(table)
        reading.left_out += ["the row index in the first column"] if table.shape[1] < width else []
        if "" in table.columns:
            place = list(table.columns).index("")
            where = f"after {quote(table.columns[place - 1])}" if place else "on the left"
            raise ValueError(f"the column {where} has no name; give it one, or delete it")
        _require_one_header(table)
    for warning in reading.warnings:
        cells.warn("a part of the file may be left out or misread", f": {path}: {warning}")
    return reading.attach(table, f"{table.shape[1]:,} columns", selection)


def _read_csv(content: bytes, selection: Selection) -> tuple[pd.DataFrame, Reading]:
    found = foreign.read_csv(content, selection=selection)
    if not found.header:
        raise ValueError("is empty")
    if found.has_row_names:
        cells.warn("each row has one field more than the header: the first is ignored as an R row name")
    for place, reading in (write_points(found.rows) if found.separator != "," else {}).items():
        cells.warn(
            f"column {found.header[place]}: cells such as 1,3 could be decimal numbers or ticked options, and are "
            f"read as {reading}; if that is wrong, write 1.3 or 1+3"
        )
    return pd.DataFrame(found.rows, columns=found.header, dtype="str"), found.reading


def _read_json_lines(content: bytes) -> pd.DataFrame:
    frame = pd.DataFrame([row for _, row in foreign.json_rows(content)], dtype="object")
    return frame.set_axis([foreign.plain_name(name) for name in frame], axis=1)


def _read_parquet(content: bytes) -> pd.DataFrame:
    try:
        foreign.require_parquet_limits(pq.read_metadata(pa.BufferReader(content)))
        table = pq.read_table(pa.BufferReader(content))
        table.validate(full=True)
        frame = table.to_pandas()
    except (pa.ArrowException, OSError, LookupError, TypeError) as error:  # the last two: odd metadata of pandas
        raise ValueError(f"not a readable Parquet file ({error}); write it again") from error
    named = [name for name in frame.index.names if name is not None and name not in frame]
    frame = (frame.reset_index(named) if named else frame).reset_index(drop=True)
    return frame.set_axis([foreign.plain_name(name) for name in frame], axis=1)


def _without_index(table: pd.DataFrame) -> pd.DataFrame:
    """The table without a first column that has no name and numbers the rows, as pandas and R write their index."""
    while len(table.columns) > 1 and _NO_NAME.fullmatch(table.columns[0]):
        first = table.iloc[:, 0].astype("str")
        if not first.str.fullmatch(r"\d+").all() or first.duplicated().any():
            break
        if (first.astype("float64").diff().iloc[1:] != 1).any():
            cells.warn("column 1 has no name and a unique integer in each row, so it is ignored as a row index")
        table = table.iloc[:, 1:]
    return table


def _require_one_header(table: pd.DataFrame) -> None:
    likely = np.flatnonzero(table.iloc[:, 0].astype("object").map(foreign.plain_name).isin(table.columns))
    for row in likely:
        found = [foreign.plain_name(cell) for cell in table.iloc[row]]
        if found == list(table.columns):
            raise ValueError(f"row {row + 1} repeats the header; delete it (were two files joined?)")
        if len(found) > 1 and sorted(found) == sorted(table.columns):
            raise ValueError(f"row {row + 1} is a header with the columns in another order; join the two files by name")
