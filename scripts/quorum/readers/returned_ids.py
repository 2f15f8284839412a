"""What a team's pipeline hands back: ids, with or without scores, in one file or in a folder of files."""

from __future__ import annotations

import math
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq

from quorum.readers import foreign, limits
from quorum.readers.foreign import ForeignTableError, shown
from quorum.readers.reading import Selection

SUFFIXES = (".csv", ".tsv", ".txt", ".xlsx", ".jsonl", ".parquet")
MAX_ROWS = 2_000_000
_THOUSANDS = re.compile(r"\s*-?[1-9]\d{0,2}(?:,\d{3})+\s*")


def list_files(path: str | Path) -> list[Path]:
    """Return the file itself, or the data files in a folder and its subfolders."""
    if Path(path).is_file():
        return [Path(path)]
    found = sorted(file for file in Path(path).rglob("[!.~]*") if file.is_file() and _suffix(file) in SUFFIXES)
    if not found:
        raise ForeignTableError(f"{path}: no such file, and no folder with files of type {', '.join(SUFFIXES)}")
    return found


def read_returned(paths: Sequence[str | Path], score: str = "") -> pd.DataFrame:
    """Return the columns place (file and row) and id, and score if its column is named. `attrs` has the warnings."""
    rows, warnings, names = [], list[str](), ["id", score] if score else ["id"]
    for path in map(Path, paths):
        try:
            for number, record in _read_records(path, names, warnings):
                cells = [_pick(record, name, number) for name in names]
                scores = [_read_number(cell, number) for cell in cells[1:]]
                rows.append([f"{path}: row {number}", str(cells[0]).strip().lower(), *scores])
        except (ForeignTableError, OSError, pa.ArrowException) as error:
            raise ForeignTableError(f"{path}: {error}") from error
    if not rows:
        raise ForeignTableError(
            f"{paths[0]}: has no ids; if the pipeline rejects single sentences, give it the documents"
        )
    found = pd.DataFrame(rows, columns=["place", "id", "score"][: len(names) + 1])
    found.attrs["warnings"] = warnings
    return found


def _read_records(path: Path, names: list[str], warnings: list[str]) -> Iterator[tuple[int, Mapping[str, Any]]]:
    if path.stat().st_size > limits.MOST_BYTES:
        raise ForeignTableError(f"is larger than {limits.MOST_BYTES:,} bytes; keep only the ids and the scores")
    content = limits.unpack(path.read_bytes())
    if _suffix(path) == ".parquet":
        file = pq.ParquetFile(pa.BufferReader(content))
        if file.metadata.num_rows > MAX_ROWS:
            raise limits.too_many_rows(MAX_ROWS)
        columns = [name for name in file.schema_arrow.names if name != "text"]
        yield from enumerate(file.read(columns).to_pylist(), start=1)
    elif _suffix(path) in (".jsonl", ".json", ".ndjson"):
        yield from foreign.json_rows(content, MAX_ROWS)
    elif _suffix(path) == ".txt" and names == ["id"]:
        lines = enumerate(foreign.decoded(content).splitlines(), start=1)
        yield from ((number, {"id": line}) for number, line in lines if line.strip().lower() not in ("", "id"))
    else:
        table = foreign.read_csv(content, most_rows=MAX_ROWS, selection=Selection(names=names, uses_others=False))
        if table.reading.other_sheets:
            warnings.append(f"{path}: only the sheet {shown(table.reading.sheet)!r} was read; save others as files")
        if any(len(foreign.places_of(name, table.header)) > 1 for name in names):
            raise ForeignTableError(f"needs each of the columns {', '.join(names)} only once")
        scores = [row[place] for place in foreign.places_of(names[-1], table.header) for row in table.rows]
        # "2,500" may be a thousands separator, so a comma is a decimal mark only if another score shows that.
        is_decimal = any("," in cell and not _THOUSANDS.fullmatch(cell) for cell in scores) and "." not in "".join(
            scores
        )
        for number, row in zip(table.row_numbers, table.rows, strict=True):
            cells = [cell.replace(",", ".") for cell in row] if is_decimal else row
            yield number, dict(zip(table.header, cells, strict=True))


def _pick(record: Mapping[str, Any], name: str, number: int) -> object:
    # datatrove keeps what a step adds in the field metadata.
    fields = {**(nested if isinstance(nested := record.get("metadata"), dict) else {}), **record}
    if name in fields:
        return fields[name]
    if len(places := foreign.places_of(name, list(fields))) != 1:
        remedy = "add that header" if name == "id" else "name the scores with --column"
        raise ForeignTableError(f"row {number}: has no column {shown(name)}, only {shown(list(fields))}; {remedy}")
    return list(fields.values())[places[0]]


def _read_number(cell: Any, number: int) -> float:
    try:
        value = float(cell)
    except (TypeError, ValueError, OverflowError):
        value = math.nan
    if isinstance(cell, bool) or not math.isfinite(value):
        raise ForeignTableError(f"row {number}: the score is {shown(str(cell))!r}; write a finite number, such as 0.25")
    return value


def _suffix(path: Path) -> str:
    return Path(path.name.lower().removesuffix(".gz")).suffix
