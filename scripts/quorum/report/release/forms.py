"""One table in the three forms in which people read data: Parquet, CSV and JSON lines."""

from __future__ import annotations

import csv
import json
from pathlib import Path

import pandas as pd
import pyarrow as pa

from quorum.storage import tables
from quorum.storage.files import atomically, write_text


def write(frame: pd.DataFrame, table: tables.Table, parquet: str | Path, csv: str | Path, jsonl: str | Path) -> None:
    """Writes a table to three files, which hold the same whatever its texts do.

    Any text survives in Parquet and JSON lines, and in CSV any without a NUL, which readers of CSV do not agree on.
    Raises TableError for a frame that does not follow its schema.
    """
    rows = tables.validate(frame, table)
    tables.write_table(frame, parquet, table)
    atomically(csv, lambda path: _write_csv(rows, path))
    write_text(jsonl, _lines(rows))


def _write_csv(rows: pa.Table, path: Path) -> None:
    # Python quotes a carriage return only where it ends lines, and readers end a line at one all the same.
    rows.to_pandas().to_csv(path, index=False, quoting=csv.QUOTE_NONNUMERIC, lineterminator="\n", float_format="%.10g")


def _lines(rows: pa.Table) -> str:
    # ASCII, since some readers end a line at a few of the others, such as U+2028.
    return "".join(json.dumps(row) + "\n" for row in rows.to_pylist())
