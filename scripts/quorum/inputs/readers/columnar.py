"""Stream the texts of a Parquet or Arrow file in bounded pieces."""

from __future__ import annotations

import io
import json
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from itertools import chain, islice
from typing import IO, Any

import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.parquet as pq

from quorum.inputs.readers import shards
from quorum.inputs.readers.limits import MOST_BYTES, ForeignTableError
from quorum.inputs.readers.shards import Shard
from quorum.inputs.readers.text_stream import BLOCK

Read = Callable[[list[str]], Iterator[pa.RecordBatch]]
"""Yields these columns in batches that are not empty. A stream can be read again only up to its first batch."""
_MOST_BATCH_ROWS, _SMALL_CHUNK = 4096, 1 << 23
_JSON = "arrow.json"


@contextmanager
def open_batches(shard: Shard) -> Iterator[tuple[pa.Schema, Read]]:
    """Open a file of either format. Raises ForeignTableError and pyarrow's errors, also while it is read."""
    is_file = shard.form == shards.PARQUET or shard.head.startswith(b"ARROW1")
    if is_file and shard.is_plain_file:
        with shard.path.open("rb") if shard.content is None else io.BytesIO(shard.content) as raw:
            if shard.form == shards.PARQUET:
                yield pq.ParquetFile(raw).schema_arrow, partial(_read_parquet, raw, shard.content is not None)
                return
            file = pa.ipc.open_file(raw)
            yield file.schema, lambda names: _slice(map(file.get_batch, range(file.num_record_batches)), names)
        return
    if shard.form == shards.PARQUET:
        raise ForeignTableError("is compressed or piped Parquet, which cannot be streamed; save it as a plain file")
    # Most writers put a whole stream after the 8 bytes of a file's magic.
    if is_file and shard.head[8:12] != b"\xff" * 4:
        raise ForeignTableError("is a compressed or piped Arrow file that cannot be streamed; save it as a plain file")
    shard.stream.read(8 * is_file)
    reader = pa.ipc.open_stream(shard.stream)
    batches = (batch for batch in reader if batch.num_rows)
    first = list(islice(batches, 1))
    yield reader.schema, lambda names: _slice(chain(first, batches), names)
    if not is_file and shard.stream.read(1):
        raise ForeignTableError("has more data after its Arrow stream, and was not read to its end; split the file")


def holds_text(kind: pa.DataType) -> bool:
    """Whether values of this type have strings or JSON in them."""
    return "string" in str(kind) or _JSON in str(kind)


def is_plain(kind: pa.DataType) -> bool:
    """Whether each value of this type is one text."""
    return not pa.types.is_nested(kind) and _JSON not in str(kind)


def list_rows(batch: pa.RecordBatch) -> list[list[Any]]:
    """Return the rows, with values of the JSON type parsed."""
    columns = [
        [_parse(value, column.type) for value in column.to_pylist()]
        if _JSON in str(column.type)
        else column.to_pylist()
        for column in batch.columns
    ]
    return list(map(list, zip(*columns, strict=True)))


def _parse(value: Any, kind: pa.DataType) -> Any:
    if isinstance(value, list) and hasattr(kind, "value_type"):
        return [_parse(item, kind.value_type) for item in value]
    if isinstance(value, dict) and pa.types.is_struct(kind):
        return {field.name: _parse(value[field.name], field.type) for field in kind}
    try:
        return json.loads(value) if isinstance(value, str) and _JSON in str(kind) else value
    except (ValueError, RecursionError):
        return value


def _read_parquet(raw: IO[bytes], is_in_memory: bool, names: list[str]) -> Iterator[pa.RecordBatch]:
    """Size the batches by each row group's metadata. A small dictionary may stand for much text, so it stays one.

    is_in_memory: the caller keeps all rows, so a dictionary of any size may stay one, until it has been measured.
    """
    metadata = pq.read_metadata(raw)
    for number in range(metadata.num_row_groups):
        group = metadata.row_group(number)
        chunks = [group.column(place) for place in range(group.num_columns)]
        chunks = [each for each in chunks if each.path_in_schema in names or each.path_in_schema.split(".")[0] in names]
        delta = [each for each in chunks if any("DELTA" in kind for kind in each.encodings)]
        kinds = ("STRING", "NONE") if is_in_memory else ("STRING",)
        small = [
            each.path_in_schema
            for each in chunks
            if each.has_dictionary_page and (is_in_memory or each.total_uncompressed_size < _SMALL_CHUNK)
            if each.path_in_schema in names and each.physical_type == "BYTE_ARRAY" and each not in delta
            if metadata.schema.column(_find(metadata, each.path_in_schema)).logical_type.type in kinds
        ]
        rows = BLOCK * group.num_rows // max(sum(each.total_uncompressed_size for each in chunks), 1)
        if is_in_memory:
            # A delta encoding cannot be read as a dictionary. No value is larger than its chunk, which bounds a batch.
            rows = min(rows, MOST_BYTES // 8 // max([1, *(each.total_uncompressed_size for each in delta)]))
        # With these options, pyarrow holds one page at a time, and not a whole row group.
        file = pq.ParquetFile(raw, metadata=metadata, read_dictionary=small, buffer_size=1 << 20, pre_buffer=False)
        batches = file.iter_batches(min(max(rows, 1), _MOST_BATCH_ROWS), [number], names, use_threads=False)
        yield from _slice(batches, names, is_valid=True)


def _find(metadata: pq.FileMetaData, path: str) -> int:
    return next(place for place in range(metadata.num_columns) if metadata.schema.column(place).path == path)


def _slice(batches: Iterator[pa.RecordBatch], names: list[str], is_valid: bool = False) -> Iterator[pa.RecordBatch]:
    """Yield the columns in slices of about one block of text."""
    for whole in batches:
        batch = whole.select(names)
        batch.validate(full=not is_valid)
        rows = max(BLOCK * batch.num_rows // max(sum(map(count_bytes, batch.columns)), 1), 1)
        # A small excess is not worth a second slice.
        rows = max(batch.num_rows, 1) if 4 * rows >= batch.num_rows else rows
        yield from (batch.slice(start, rows) for start in range(0, batch.num_rows, rows))


def count_bytes(column: pa.Array) -> int:
    """Return the size of a column in which each value stands for itself."""
    is_dictionary = pa.types.is_dictionary(column.type)
    if is_dictionary and str(column.type.value_type).removeprefix("large_") in ("string", "binary"):
        return int(pc.sum(pc.take(pc.binary_length(column.dictionary), column.indices)).as_py() or 0)
    return int(column.nbytes)
