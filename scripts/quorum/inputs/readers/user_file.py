"""Parse a file of chats or sentences as a whole, within the limits on its size. Each format has one parser."""

from __future__ import annotations

import io
import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq

from quorum.inputs.readers import columnar, foreign, form_responses, kit_sheets, limits, record_stream, shards
from quorum.inputs.readers.limits import MOST_ROWS, ForeignTableError
from quorum.inputs.readers.reading import Reading, Selection
from quorum.inputs.readers.record_stream import Record, fold
from quorum.inputs.readers.table import ForeignTable, is_used

_EXTENSIONS = (".csv", ".tsv", ".xlsx", ".txt", ".jsonl", ".json", ".parquet", ".arrow")


class SubmissionError(ValueError):
    """A submitted file that cannot be read; the message names the file, the row or column, and what to do."""


class UnreadableError(SubmissionError):
    """A file that is absent, damaged, too large, or no table with the expected columns."""


@contextmanager
def named_errors(path: Path) -> Iterator[None]:
    """Turn a parser's error into an UnreadableError that names the file."""
    try:
        yield
    except ForeignTableError as error:
        raise UnreadableError(f"{path}: {error}") from error
    except OSError as error:
        raise UnreadableError(f"{path}: cannot be read ({error.strerror or error}); check the path") from error


@dataclass(frozen=True)
class Parsed:
    """A file's rows: the `table` of a spreadsheet, or else numbered `objects`, whose keys are among the `header`.

    is_lines: the objects are the lines of a text file.
    """

    path: Path
    header: list[str] = field(default_factory=list)
    objects: list[tuple[int, Record]] = field(default_factory=list)
    table: ForeignTable | None = None
    reading: Reading = field(default_factory=Reading)
    is_lines: bool = False

    def stream_records(self) -> Iterator[tuple[int, Record]]:
        """Yield each row with the number that an editor shows, under folded headings and without its empty cells."""
        if self.table:
            return record_stream.stream_cells(self.table)
        return ((number, record_stream.tidy(row.items())) for number, row in self.objects)


class UserFile:
    """A file's decompressed bytes and its format. Raises UnreadableError, also when it is parsed.

    content: the bytes, if they have been read. The path is then only a name.
    """

    def __init__(self, path: Path, content: bytes | None = None, most_rows: int = MOST_ROWS) -> None:
        self.path = path
        self._most_rows = most_rows
        self._parsed: dict[Selection, Parsed] = {}
        with named_errors(path), shards.open_shard(path, content) as shard:
            is_workbook = (not shard.form or shard.head.startswith(b"PK")) and foreign.is_workbook(path)
            self.form = shards.CSV if is_workbook else shard.form
            if not self.form or (self.form == shards.TEXT and ".txt" not in map(str.lower, path.suffixes[-2:])):
                raise foreign.refuse_extension(path, _EXTENSIONS)
            content = path.read_bytes() if content is None else content
            self._content = content if shard.is_plain_file else limits.read_unpacked(shard.stream, content)

    def parse(self, selection: Selection, text: str) -> Parsed:
        """Return the rows. text: the heading of the sentences. Only another sheet or header needs another pass."""
        if self.form not in (shards.CSV, shards.TEXT) and selection.uses_others:
            selection = Selection()
        if selection not in self._parsed:
            with named_errors(self.path):
                self._parsed[selection] = self._parse(selection, text) if self._content else Parsed(self.path)
        return self._parsed[selection]

    def _parse(self, selection: Selection, text: str) -> Parsed:
        if self.form == shards.JSON:
            lines = io.StringIO(foreign.decoded(self._content), newline=None)
            objects = list(foreign.unify_keys(record_stream.stream_objects(lines, block=-1), self._most_rows))
            return Parsed(self.path, list(dict.fromkeys(key for _, row in objects for key in row)), objects)
        if self.form in (shards.PARQUET, shards.ARROW):
            try:
                return self._parse_columns(selection)
            except ForeignTableError:
                raise
            except (pa.ArrowException, ValueError, LookupError, OverflowError, OSError) as error:
                cause = foreign.shown(str(error))
                raise ForeignTableError(f"not a readable {self.form.title()} file ({cause}); write it again") from error
        if self.form == shards.TEXT and (parsed := self._parse_lines(selection, text)):
            return parsed
        selection = replace(selection, file_name=self.path.name)
        table = foreign.parse_table(self._content, text, self._most_rows, selection=selection)
        return Parsed(self.path, table.header, table=table, reading=table.reading)

    def _parse_lines(self, selection: Selection, text: str) -> Parsed | None:
        """Return one row for each line of a text file, or None if it is a table with a header."""
        reading = Reading()
        whole = foreign.unfence(foreign.decoded(self._content), reading)
        lines = re.split(r"\r\n?|\n", whole, maxsplit=self._most_rows + 1)
        first = next(filter(None, lines), "")
        if "\t" in first or fold(selection.names[0]) in split_headings(first):
            return None
        if len(lines) > self._most_rows + 1:
            raise limits.too_many_rows(self._most_rows)
        objects = [(number, {text: line}) for number, line in enumerate(lines, start=1) if line.strip()]
        return Parsed(self.path, [text], objects, reading=reading, is_lines=True)

    def _parse_columns(self, selection: Selection) -> Parsed:
        """A small file may decode to any amount of text, so each batch is measured before its values are built."""
        if self.form == shards.PARQUET:
            foreign.require_parquet_limits(pq.read_metadata(pa.BufferReader(self._content)), self._most_rows)
        objects: list[tuple[int, Record]] = []
        size = 0
        with shards.open_shard(self.path, self._content) as shard, columnar.open_batches(shard) as (schema, read):
            if len(schema) > limits.MOST_COLUMNS:
                raise limits.too_many_columns()
            names = [column.name for column in schema if _is_wanted(column, selection)]
            keys = list(map(foreign.plain_name, names))
            for batch in read(names):
                size += sum(map(columnar.count_bytes, batch.columns))
                if size > limits.MOST_BYTES:
                    raise ForeignTableError(f"holds more than {limits.MOST_BYTES:,} bytes when decoded; split it")
                if len(objects) + batch.num_rows > self._most_rows:
                    raise limits.too_many_rows(self._most_rows)
                rows = (dict(zip(keys, row, strict=True)) for row in columnar.list_rows(batch))
                objects += enumerate(rows, start=len(objects) + 1)
        return Parsed(self.path, list(map(foreign.plain_name, schema.names)), objects)


def split_headings(line: str) -> list[str]:
    """Return the folded cells of a line that may be a header, whatever separates them."""
    return [cell.strip().lower() for cell in re.split(r"[,;|\t]", line.replace('"', ""))]


def _is_wanted(column: pa.Field, selection: Selection) -> bool:
    """Whether a Parquet or Arrow column is decoded. Raises ForeignTableError if a selected one cannot hold text."""
    if selection.uses_others:
        return True
    # Bytes are no text, but can be a name. Those of a fixed size would be decoded before they could be measured.
    refused = "binary" if fold(column.name) == fold(selection.names[0]) else "fixed_size_binary"
    is_flat = not pa.types.is_nested(column.type) and refused not in str(column.type)
    if not is_used(column.name, selection):
        is_mark = form_responses.may_mark(column.name) or fold(column.name) == kit_sheets.INVENTED
        return is_flat and selection.is_campaign and is_mark
    if not is_flat:
        kind = foreign.shown(str(column.type))
        raise ForeignTableError(f"column {column.name} has type {kind}, not text; store one string per row")
    return True
