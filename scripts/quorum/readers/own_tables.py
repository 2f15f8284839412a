"""The file of a user's own dataset as a frame: CSV, .xlsx, JSON Lines or Parquet."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import numpy as np
import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq

from quorum.readers import cells, foreign
from quorum.readers.layout import write_points
from quorum.storage.plain import escaped

_NO_NAME = re.compile(r"(Unnamed: 0(\.\d+)?)?")  # the latter: what pandas makes of none


class OwnTableError(ValueError):
    """A table of the user's that cannot be taken; the message names file, column and row, and says what to do."""


@contextmanager
def named_errors(path: object) -> Iterator[None]:
    """Errors within are told as those of the file."""
    try:
        yield
    except (ValueError, OverflowError, NotImplementedError) as error:  # the last two: pandas, of dates beyond 9999
        raise OwnTableError(escaped(f"{path}: {error}")) from error


def read_own(path: str | Path) -> pd.DataFrame:
    """The table in a CSV or .xlsx (as `foreign.read_csv` takes it), JSON lines or Parquet file.

    A CSV's cells stay text, as they are, but for decimal commas where semicolons or tabs part the columns. A named
    index of pandas is a column like any other; one without a name is left out. Raises OwnTableError: another suffix, a
    file that is absent, empty, damaged or in another encoding, a row with more or fewer fields than the header, a
    second header, a column without name, no rows.
    """
    path = Path(path)
    readers = {foreign.CSV: _read_csv, foreign.JSON_LINES: _read_json_lines, foreign.PARQUET: _read_parquet}
    with named_errors(path):
        reader = readers[foreign.form_of(path)]
        try:
            table = reader(path.read_bytes())
        except OSError as error:
            raise ValueError(f"cannot be read ({error.strerror or error}); check the path") from error
        if table.empty:
            raise ValueError("has no rows")
        table = _without_index(table)
        if "" in table.columns:
            raise ValueError(f"column {list(table.columns).index('') + 1} has no name; give it one, or delete it")
        _require_one_header(table)
    return table


def _read_csv(content: bytes) -> pd.DataFrame:
    found = foreign.read_csv(content)
    if not found.header:
        raise ValueError("is empty")
    if found.has_row_names:
        cells.warn("each row has one field more than the header: the first is ignored as an R row name")
    for place, reading in (write_points(found.rows) if found.separator != "," else {}).items():
        cells.warn(
            f"column {found.header[place]}: cells such as 1,3 could be decimal numbers or ticked options, and are "
            f"read as {reading}; if that is wrong, write 1.3 or 1+3"
        )
    return pd.DataFrame(found.rows, columns=found.header, dtype="str")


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
