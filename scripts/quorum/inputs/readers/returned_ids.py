"""What a team's pipeline hands back: ids, with or without scores, in one file or in a folder of files."""

from __future__ import annotations

import json
import math
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq

from quorum.inputs.readers import foreign, json_stream, limits, shards
from quorum.inputs.readers.foreign import ForeignTableError, shown
from quorum.inputs.readers.reading import Selection
from quorum.inputs.readers.rejected_shards import find_doubtful, find_rejected

EXPORTED_ID = re.compile(r"q[0-9a-f]{8}-[0-9a-f]{16}")
MAX_ROWS = 2_000_000
_THOUSANDS = re.compile(r"\s*-?[1-9]\d{0,2}(?:,\d{3})+\s*")
_NESTED = ("metadata", "attributes")
"""Where datatrove and Dolma keep what a step adds."""
_LISTED = 3


@dataclass
class Account:
    """The files that were read or left out: for each phrase, the rows of each file."""

    files: dict[str, dict[Path, int]] = field(default_factory=dict)

    def leave_out(self, path: Path, reason: str, rows: int = 0) -> None:
        self.files.setdefault(f"left out ({reason})", {})[path] = rows

    def describe(self) -> Iterator[str]:
        """Yield a line for each phrase."""
        for phrase, files in self.files.items():
            names = ", ".join(map(str, list(files)[:_LISTED])) + ", ..." * (len(files) > _LISTED)
            rows = f" with {total:,} rows" if (total := sum(files.values())) else ""
            yield f"{phrase}: {len(files):,} file{'s' * (len(files) > 1)}{rows}: {names}"


def list_files(path: str | Path, leave_out: Callable[[Path, str], None] = lambda *_: None) -> list[Path]:
    """Return the file itself, or the files in a folder and its subfolders that may hold data."""
    found = list(shards.find_files([Path(path)], leave_out)) if Path(path).exists() else []
    if not found:
        raise ForeignTableError(f"{path}: no such file, and no folder with data files; check the path")
    return found


def read_returned(paths: Sequence[str | Path], score: str = "", account: Account | None = None) -> pd.DataFrame:
    """Return the columns place (file and row) and id, and score if its column is named. `attrs` has the warnings.

    Without a score, the ids are those of kept texts, so texts that the pipeline marks as rejected are left out.
    """
    files, account = list(map(Path, paths)), account or Account()
    rows, warnings, names = [], list[str](), ["id", score] if score else ["id"]
    rejected = {} if score else find_rejected(files)
    for path in files:
        try:
            form, content = _unpack(path)
            if len(files) > 1 and (reason := _explain_no_ids(path, form, content)):
                account.leave_out(path, reason)
                continue
            records = list(_read_records(path, form, content, names, warnings))
            kept = [
                each
                for each in records
                if score or (path not in rejected and not _flatten(each[1]).get("filter_reason"))
            ]
            for number, record in kept:
                cells = [_pick(record, name, number) for name in names]
                scores = [_read_number(cell, number) for cell in cells[1:]]
                rows.append([f"{path}: row {number}", str(cells[0]).strip().lower(), *scores])
        except (ForeignTableError, OSError, pa.ArrowException) as error:
            raise ForeignTableError(f"{path}: {error}") from error
        if len(kept) < len(records):
            account.leave_out(
                path, rejected.get(path, "rejected texts, with a filter_reason"), len(records) - len(kept)
            )
        if kept or not records:
            account.files.setdefault("read", {})[path] = len(kept)
    if not rows:
        raise ForeignTableError(
            f"{paths[0]}: has no ids of kept texts ({'; '.join(account.describe())}); name the folder of the kept "
            "texts, or if the pipeline rejects single sentences, give it the documents"
        )
    read = account.files.get("read", {})
    if doubtful := {path: name for path, name in find_doubtful(files).items() if not score and read.get(path)}:
        raise ForeignTableError(
            f'cannot tell whether "{shown(next(iter(doubtful.values())))}" holds kept or rejected texts, because only '
            "its name is a sign. Pass the folder or file with only the kept texts to --kept, or rename it if these "
            "are kept too"
        )
    found = pd.DataFrame(rows, columns=["place", "id", "score"][: len(names) + 1])
    found.attrs["warnings"] = warnings
    return found


def _unpack(path: Path) -> tuple[str, bytes]:
    with shards.open_shard(path) as shard:
        content = shard.stream.read(limits.MOST_BYTES + 1)
    if len(content) > limits.MOST_BYTES:
        raise ForeignTableError(f"is larger than {limits.MOST_BYTES:,} bytes; keep only the ids and the scores")
    return shards.CSV if path.suffix.lower() == ".xlsx" else shard.form, content


def _explain_no_ids(path: Path, form: str, content: bytes) -> str:
    """Return why a file is no part of the result, or "" if it may hold ids or texts."""
    if not content.strip():
        return "empty"
    if path.suffix.lower() == ".log":
        return "log"
    if form in (shards.PARQUET, shards.ARROW) or b"\0" in content:
        return ""
    text = content.decode(errors="replace").lower()
    has_rows = form in (shards.JSON, shards.CSV) and re.search(r'"(?:id|text)" ?:|\A[^\n]*\b(?:id|text)\b', text)
    return "" if EXPORTED_ID.search(text) or (has_rows and path.name != "executor.json") else "no ids"


def _read_records(
    path: Path, form: str, content: bytes, names: list[str], warnings: list[str]
) -> Iterator[tuple[int, Mapping[str, Any]]]:
    if form == shards.PARQUET:
        file = pq.ParquetFile(pa.BufferReader(content))
        if file.metadata.num_rows > MAX_ROWS:
            raise limits.too_many_rows(MAX_ROWS)
        columns = [name for name in file.schema_arrow.names if name != "text"]
        yield from enumerate(file.read(columns or None).to_pylist(), start=1)
    elif form == shards.ARROW:
        found = (pa.ipc.open_file if content.startswith(b"ARROW1") else pa.ipc.open_stream)(content).read_all()
        if found.num_rows > MAX_ROWS:
            raise limits.too_many_rows(MAX_ROWS)
        yield from enumerate(found.to_pylist(), start=1)
    elif form == shards.JSON and json_stream.spans_lines(foreign.decoded(content)):
        items = json_stream.read_values([foreign.decoded(content)])
        yield from enumerate((item if isinstance(item, dict) else {"id": item} for item in items), start=1)
    elif form == shards.JSON:
        yield from foreign.json_rows(content, MAX_ROWS)
    elif not form and b"\0" in content:
        raise ForeignTableError("may hold ids in a format that cannot be read; write Parquet or JSON Lines, or move it")
    elif form == shards.TEXT and names == ["id"]:
        lines = enumerate(foreign.decoded(content).splitlines(), start=1)
        yield from ((number, {"id": line}) for number, line in lines if line.strip().lower() not in ("", "id"))
    else:
        selection = Selection(names=names, uses_others=False, fixed=("sheet", "header_row"))
        table = foreign.read_csv(content, most_rows=MAX_ROWS, selection=selection)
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


def _flatten(record: Mapping[str, Any]) -> dict[str, Any]:
    fields = dict(record)
    for name in _NESTED:
        nested = record.get(name)
        # A Parquet map arrives as a list of pairs, and some writers store JSON text.
        with suppress(ValueError, TypeError, RecursionError):
            nested = json.loads(nested) if isinstance(nested, str) else dict(nested or {})
        if isinstance(nested, dict):
            fields = {**nested, **{f"{name}.{key}": value for key, value in nested.items()}, **fields}
    return fields


def _pick(record: Mapping[str, Any], name: str, number: int) -> object:
    fields = _flatten(record)
    if name in fields:
        return fields[name]
    if len(places := foreign.places_of(name, list(fields))) != 1:
        remedy = "add that header" if name == "id" else "name the scores with --column"
        raise ForeignTableError(f"row {number}: has no column {shown(name)}, only {shown(list(fields))}; {remedy}")
    return list(fields.values())[places[0]]


def _read_number(cell: Any, number: int) -> float:
    # Dolma's taggers write spans of start, end and score.
    if isinstance(cell, list) and all(isinstance(span, list) and len(span) == 3 for span in cell):
        if len(cell) > 1:
            raise ForeignTableError(
                f"row {number}: has {len(cell)} spans; put one score for the text in its own column"
            )
        cell = cell[0][2] if cell else 0  # A tagger that finds nothing writes no span.
    try:
        value = float(cell)
    except (TypeError, ValueError, OverflowError):
        value = math.nan
    if isinstance(cell, bool) or not math.isfinite(value):
        raise ForeignTableError(f"row {number}: the score is {shown(str(cell))!r}; write a finite number, such as 0.25")
    return value
