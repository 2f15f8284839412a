"""The only way to declare, read or write a table of the study; `quorum.storage.schemas` has those that there are.

A table is a Parquet file with a declared schema. Writing validates first, writes under a temporary name in the same
folder, and then renames, so that a reader (or a killed run) never meets half a file.
"""

from __future__ import annotations

import csv
import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import Any

import pandas as pd
import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.parquet as pq

from quorum.storage import earlier_tables
from quorum.storage.files import atomically
from quorum.storage.formats import FORMAT, FORMATS

# What a spreadsheet takes for the beginning of a formula.
_FORMULA = r"^([=+\-@\t\r])"
_FORMAT = "quorum.format"
DTYPES = {"string": pa.string(), "int": pa.int64(), "float": pa.float64(), "bool": pa.bool_()}


class TableError(ValueError):
    """A table that does not follow its schema, or a file that cannot be read as one; the message names the file."""


@dataclass(frozen=True)
class Column:
    """One column: name, dtype (a key of DTYPES), and whether it may be empty.

    added: it came after a release, whose tables are read as if it were there and empty.
    """

    name: str
    dtype: str
    optional: bool = False
    added: bool = False


@dataclass(frozen=True)
class Table:
    """A declared table. With features, a column of floats for every feature follows after its own columns.

    The file of a private one is for its owner alone.
    """

    name: str
    columns: tuple[Column, ...]
    with_features: bool = False
    private: bool = False

    @property
    def names(self) -> list[str]:
        return [column.name for column in self.columns]


def table(name: str, *columns: str, with_features: bool = False, private: bool = False) -> Table:
    """A table out of its columns, "name dtype, name dtype, ..."; a question mark after the dtype allows empty values.
    A plus sign after that is for a column that was added since a release.

    Their meanings are in meanings.csv, beside this module or in a study's package. An edit there reruns nothing.
    """
    declared = [column.split() for text in columns for column in text.split(", ")]
    return Table(
        name,
        tuple(Column(name, dtype.rstrip("?+"), "?" in dtype, dtype.endswith("+")) for name, dtype in declared),
        with_features,
        private,
    )


@cache
def _meanings() -> dict[tuple[str, str], tuple[str, str]]:
    found: dict[tuple[str, str], tuple[str, str]] = {}
    for path in (Path(__file__).with_name("meanings.csv"), *Path(__file__).parents[1].glob("studies/*/meanings.csv")):
        with path.open(encoding="utf-8", newline="") as file:
            found |= {(row["column"], row["table"]): (row["unit"], row["meaning"]) for row in csv.DictReader(file)}
    return found


def meaning(column: str, table: str) -> tuple[str, str]:
    """Unit ("" where it has none) and meaning of a column: what is said of it in that table, or in all others.

    Raises KeyError for a column that nothing is said of.
    """
    found = _meanings()
    return found.get((column, table)) or found[column, ""]


def schema(declared: Table, features: Sequence[str] = ()) -> pa.Schema:
    """The Arrow schema of a table, with unit and meaning as field metadata; features: names of its further columns."""
    fields = [
        pa.field(c.name, DTYPES[c.dtype], nullable=c.optional, metadata=_told(*meaning(c.name, declared.name)))
        for c in declared.columns
    ]
    of_model = [pa.field(name, pa.float64(), metadata=_told("", "a feature of the model")) for name in features]
    return pa.schema(fields + of_model, metadata={_FORMAT: str(FORMAT)})


def _told(unit: str, meaning: str) -> dict[str, str]:
    return {"unit": unit, "meaning": meaning}


def _features(columns: Sequence[object], declared: Table) -> list[str]:
    """Of the columns of a table, those that are features; none where the schema is closed."""
    return [str(c) for c in columns if c not in declared.names] if declared.with_features else []


def validate(frame: pd.DataFrame, declared: Table) -> pa.Table:
    """The frame as an Arrow table with the declared schema, columns in its order.

    Raises TableError that names the table and the column or row at fault.
    """
    features = _features(list(frame.columns), declared)
    wanted = declared.names + features
    missing = [c for c in wanted if c not in frame.columns]
    unknown = [str(c) for c in frame.columns if c not in wanted]
    if missing or unknown:
        raise TableError(f"table {declared.name}: missing columns {missing}, unknown columns {unknown}")
    for column in declared.columns:
        empty = frame[column.name].isna().to_numpy()
        if empty.any() and not column.optional:
            raise TableError(f"table {declared.name}: column {column.name} is empty in row {int(empty.argmax())}")
        # Arrow would read "1" as 1, and pandas give it back as text.
        if column.dtype != "string" and pd.api.types.infer_dtype(frame[column.name], skipna=True) == "string":
            raise TableError(f"table {declared.name}: column {column.name} holds text; it must be {column.dtype}")
    try:
        return pa.Table.from_pandas(frame[wanted], schema=schema(declared, features), preserve_index=False, safe=True)
    except (pa.ArrowInvalid, pa.ArrowTypeError) as error:
        raise TableError(f"table {declared.name}: {error}") from error


def as_table(rows: pd.DataFrame | Sequence[Mapping[str, object]], declared: Table) -> pd.DataFrame:
    """The rows as a frame with the columns of a table, in its order."""
    return pd.DataFrame(rows, columns=declared.names)


def write_table(frame: pd.DataFrame, path: str | Path, declared: Table) -> None:
    """Validates the frame against the table's schema and writes it to `path` as Parquet, atomically."""
    _write_parquet(validate(frame, declared), path, declared)


def _write_parquet(valid: pa.Table, path: str | Path, declared: Table) -> None:
    atomically(path, lambda temporary: pq.write_table(valid, temporary, compression="zstd"), declared.private)


def write_csv(frame: pd.DataFrame, path: str | Path, declared: Table) -> None:
    """Validates the frame against the table's schema and writes it to `path` as CSV, atomically.

    People open it with a spreadsheet: a text that would be a formula there gets an apostrophe before it.
    """
    _write_csv(validate(frame, declared), path)


def _write_csv(valid: pa.Table, path: str | Path) -> None:
    quoting: Any = csv.QUOTE_MINIMAL
    for place, column in enumerate(valid.schema):
        if column.type == DTYPES["string"]:
            plain = pc.replace_substring_regex(valid[column.name], pattern=_FORMULA, replacement=r"'\1")
            valid = valid.set_column(place, column, plain)
            # Python does not quote a text for a carriage return, and readers begin a row after one.
            if pc.any(pc.match_substring(plain, "\r")).as_py():
                quoting = csv.QUOTE_NONNUMERIC
    rows = valid.to_pandas()
    atomically(path, lambda temporary: rows.to_csv(temporary, index=False, float_format="%.10g", quoting=quoting))


def read_table(
    path: str | Path,
    declared: Table | None = None,
    where: Sequence[tuple[str, str, object]] | None = None,
    remedy: str = "Delete it and run again to rebuild it.",
) -> pd.DataFrame:
    """The Parquet file at `path` as a frame; TableError names the file if it is none, or not that table.

    declared: None for whatever table lies there. where: conditions (column, operator, value) on the rows to read; what
    cannot meet them is not loaded. remedy: what to do about a file that cannot be read.
    """
    try:
        found = pq.read_table(path, filters=None if where is None else list(where))
    except (pa.ArrowInvalid, OSError) as error:
        raise TableError(f"{path}: not a readable Parquet file ({error}). {remedy}") from error
    if not declared and format_of(found.schema) == FORMAT:
        found = earlier_tables.drop_former_columns(found, Path(path).stem)
    if not declared and (published := _find_published(Path(path))):
        found = _with_added_columns(found, published)
    if declared:
        written_as = format_of(found.schema)
        if written_as > FORMAT:
            raise TableError(
                f"{path}: has format {written_as}, and this version of Quorum reads formats up to {FORMAT}: use the "
                "version that wrote it, or a later one"
            )
        if written_as < FORMAT and not declared.with_features:
            found = _as_today(found, declared)
        found = earlier_tables.drop_former_columns(found, declared.name)
        found = _with_added_columns(found, declared)
        expected = schema(declared, _features(found.schema.names, declared))
        there, wanted = ([(field.name, str(field.type)) for field in fields] for fields in (found.schema, expected))
        if there != wanted:
            older = f" It has format {written_as} (commit {FORMATS[written_as]})." if written_as < FORMAT else ""
            raise TableError(
                f"{path}: does not follow the schema of table {declared.name}; differing columns: "
                f"{sorted(set(there) ^ set(wanted))}.{older}"
            )
    return found.to_pandas()


def _find_published(path: Path) -> Table | None:
    """Return the declaration of a file in results/tables, which the jobs for figures and reports read by its name."""
    if path.parent.name != "tables":
        return None
    # By name, because the catalogue imports this module, and no job may depend on the schemas of all tables.
    return import_module("quorum.storage.catalogue").SCHEMAS.get(path.stem)


def _with_added_columns(found: pa.Table, declared: Table) -> pa.Table:
    for place, column in enumerate(declared.columns):
        if column.added and column.name not in found.schema.names:
            empty = pa.nulls(len(found), DTYPES[column.dtype])
            found = found.add_column(min(place, found.num_columns), column.name, empty)
    return found


def format_of(found: pa.Schema) -> int:
    """The format of a stored table; files without a number are of the first."""
    return int((found.metadata or {}).get(_FORMAT.encode(), 1))


def _as_today(found: pa.Table, declared: Table) -> pa.Table:
    """A table of an earlier release with the names, the types and the order that its columns have today."""
    found = earlier_tables.renamed(found, declared.names)
    for place, field in enumerate(found.schema):
        # Numbers of sentences, which can be parts of one today.
        if field.type == DTYPES["int"] and {"float"} == {c.dtype for c in declared.columns if c.name == field.name}:
            found = found.set_column(place, field.name, found[field.name].cast(DTYPES["float"]))
    there = [name for name in declared.names if name in found.schema.names]
    return found.select([*there, *(name for name in found.schema.names if name not in there)])


def attributes(path: str | Path) -> dict[str, Any]:
    """What is said of the whole table (`DataFrame.attrs`), without its rows; empty where nothing is."""
    return json.loads((pq.read_schema(path).metadata or {}).get(b"pandas", b"{}")).get("attributes") or {}


def read_if_there(path: str | Path, declared: Table) -> pd.DataFrame | None:
    """`read_table`, or None where there is no such file."""
    return read_table(path, declared) if Path(path).is_file() else None


def publish(frame: pd.DataFrame, parquet: str | Path, declared: Table) -> None:
    """Writes a table as Parquet, and as CSV beside it."""
    valid = validate(frame, declared)
    _write_parquet(valid, parquet, declared)
    _write_csv(valid, Path(parquet).with_suffix(".csv"))


def gather(paths: Sequence[str | Path], declared: Table, conditions: Sequence[Mapping[str, object]]) -> pd.DataFrame:
    """The tables at `paths` end to end, each with the values of its condition as columns."""
    return pd.concat(
        [read_table(path, declared).assign(**values) for path, values in zip(paths, conditions, strict=True)],
        ignore_index=True,
    )
