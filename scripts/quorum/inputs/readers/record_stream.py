"""Stream the numbered rows of a JSON, Parquet, Arrow, CSV or Excel file as dictionaries."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from functools import partial
from itertools import chain
from pathlib import Path
from typing import Any, TextIO

import pyarrow as pa

from quorum.inputs.readers import columnar, fences, foreign, json_values, shards, text_stream
from quorum.inputs.readers.foreign import is_workbook as is_workbook
from quorum.inputs.readers.reading import Reading, Selection
from quorum.inputs.readers.table import ForeignTable

Record = dict[str, Any]
_LINE_END = re.compile(r"\r\n?")
_ARRAY_OF_MESSAGES_PER_LINE = re.compile(r'\s*\[ *(?:"|\{(?=[^\n\[]*"(?:role|from)" *:|"content")).*\] *\n\s*\[')


def fold(name: object) -> str:
    """Return a column's name as records have it."""
    return foreign.plain_name(name).lower()


def tidy(pairs: Iterable[tuple[object, Any]]) -> Record:
    """Return the values by their folded names, without null and NaN, which a table gives to the keys a row lacks."""
    record: Record = {}
    for name, value in pairs:
        if not foreign.is_missing(value):
            if (key := fold(name)) in record:
                record[f"{key} (repeated)"] = record[key]
            record[key] = value
    return record


def stream_records(path: Path, readings: list[Reading] | None = None) -> Iterator[tuple[int, Record]]:
    """Yield each row with the number that an editor shows, or with its place in an array. Plain text has no rows.

    readings: receives the account of a spreadsheet.
    Raises ValueError that names the file.
    """
    try:
        with shards.open_shard(path) as shard:
            if is_workbook(path) or shard.form == shards.CSV:
                yield from _stream_table(shard, [] if readings is None else readings)
            elif shard.form == shards.JSON:
                with text_stream.decode(shard) as file:
                    yield from ((number, tidy(row.items())) for number, row in stream_objects(file))
            elif shard.form in (shards.PARQUET, shards.ARROW):
                with columnar.open_batches(shard) as (schema, read):
                    rows = chain.from_iterable(map(columnar.list_rows, read(names := schema.names)))
                    yield from enumerate((tidy(zip(names, row, strict=True)) for row in rows), start=1)
    except (foreign.ForeignTableError, pa.ArrowException) as error:
        raise ValueError(f"{path}: {error}") from error


def _stream_table(shard: shards.Shard, readings: list[Reading]) -> Iterator[tuple[int, Record]]:
    if is_workbook(shard.path):
        content = shard.path.read_bytes()
    else:
        with text_stream.decode(shard) as file:
            content = file.read().encode()
    selection = Selection(names=("text",), fixed=("sheet", "header_row"), file_name=shard.path.name)
    table = foreign.read_csv(content, "text", selection=selection)
    readings.append(table.reading)
    yield from stream_cells(table)


def stream_cells(table: ForeignTable) -> Iterator[tuple[int, Record]]:
    """Yield the numbered rows of a spreadsheet."""
    is_text = table.check_cells is None
    for number, row in zip(table.row_numbers, table.rows, strict=True):
        cells = (_LINE_END.sub("\n", cell) if is_text and "\r" in cell else cell or None for cell in row)
        yield number, tidy(zip(table.header, cells, strict=True))


def stream_objects(file: TextIO, block: int = text_stream.BLOCK) -> Iterator[tuple[int, Record]]:
    """Yield the numbered values of JSON Lines or a JSON array as objects. block: characters to read at once, or -1."""
    head = file.read(block)
    if fences.is_fenced(head):
        head, _ = fences.unwrap(head + file.read(), is_json=True)
    pieces = chain([head], iter(partial(file.read, block), ""))
    opens_arrays = not _ARRAY_OF_MESSAGES_PER_LINE.match(head[: text_stream.BLOCK])
    for number, value in json_values.read_numbered(pieces, opens_arrays):
        bare = "messages" if isinstance(value, list) else "text"
        yield number, value if isinstance(value, dict) else {bare: value}
