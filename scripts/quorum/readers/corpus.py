"""Stream the documents of a text, CSV, JSON Lines or Parquet file, and report the rows that cannot be read."""

from __future__ import annotations

import csv
import gzip
import io
import json
import zlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import islice
from pathlib import Path
from typing import Any, TextIO

import pyarrow as pa
import pyarrow.parquet as pq

from quorum.readers import foreign, header
from quorum.readers.corpus_columns import choose_columns, extract_texts, find_named
from quorum.readers.limits import ForeignTableError
from quorum.readers.text_column import _is_data_row
from quorum.readers.text_stream import LONGEST_ROW, UNDECODABLE, open_text, read_blocks, read_lines

_SAMPLE_ROWS, _SAMPLE_CHARACTERS, _BATCH_ROWS = 200, 1_000_000, 64
_ENCODING = "is not UTF-8; save the file as UTF-8 (in Excel: CSV UTF-8)"
_TOO_LONG = f"has more than {LONGEST_ROW:,} characters; split it, or save the text in a .txt file"
_NOT_JSON = 'is not a JSON object; write one object per line, such as {"text": "..."}'


@dataclass(frozen=True)
class Source:
    """What is read of a file, such as 'column "text"'."""

    description: str


@dataclass(frozen=True)
class Skipped:
    """A problem with its remedy. place: such as "line 7", or empty for the file. count: the rows or files lost."""

    problem: str
    place: str = ""
    count: int = 1


@dataclass(frozen=True)
class Text:
    """A document, or a block that `continues` one."""

    content: str
    continues: bool = False


Events = Iterator[Source | Skipped | Text]


def stream_file(path: Path, columns: Sequence[str] = ()) -> Events:
    """Yield the file's Source, then its texts. A bad row or file yields Skipped, and raises nothing."""
    ending = Path(path.name.lower().removesuffix(".gz")).suffix
    try:
        if not path.is_file():
            path.stat()
            yield Skipped("is not a regular file; save its content to a file")
        elif ending not in _READERS:
            yield Skipped("has an unsupported extension; convert it to .txt, .csv, .tsv, .jsonl or .parquet")
        else:
            yield from _READERS[ending](path, columns)
    except ForeignTableError as error:
        yield Skipped(str(error))
    except (gzip.BadGzipFile, EOFError, zlib.error):
        yield Skipped("is a damaged gzip file, and was not read to its end; download or compress it again")
    except OSError as error:
        yield Skipped(f"cannot be read ({error.strerror or error}); check the path and its permissions")


def _stream_text(path: Path, columns: Sequence[str]) -> Events:
    with open_text(path) as file:
        yield Source("plain text, which has no columns for --text" if columns else "plain text")
        number, last_skipped = 1, 0
        for index, block in enumerate(read_blocks(file)):
            lines = block.split("\n")
            for offset, line in enumerate(lines):
                if UNDECODABLE in line:
                    lines[offset] = ""
                    if number + offset > last_skipped:
                        last_skipped = number + offset
                        yield Skipped(_ENCODING, f"line {last_skipped}")
            yield Text("\n".join(lines), continues=index > 0)
            number += len(lines) - 1


def _stream_cells(cells: list[Any], place: str) -> Events:
    texts = extract_texts(cells)
    if texts is None:
        yield Skipped("holds neither text nor chat messages; store a string, or choose a column with --text", place)
    elif any(UNDECODABLE in text for text in texts):
        yield Skipped(_ENCODING, place)
    else:
        for text in texts:
            for index, block in enumerate(read_blocks(io.StringIO(text, newline=None))):
                yield Text(block, continues=index > 0)


def _stream_csv(path: Path, columns: Sequence[str]) -> Events:
    limit = csv.field_size_limit(LONGEST_ROW)
    try:
        with open_text(path) as file:
            yield from _stream_table(file, columns)
    finally:
        csv.field_size_limit(limit)


def _stream_table(file: TextIO, columns: Sequence[str]) -> Events:
    separator, headers, start = foreign._layout(file.read(_SAMPLE_CHARACTERS), columns or ["text"], None)
    reader = csv.reader(io.StringIO(start), delimiter=separator)
    if not (names := next(islice(reader, headers[0], None), [])):
        if start.strip():
            raise ForeignTableError("has no header in its first rows; delete the rows above the header")
        yield Source("empty")
        return
    header_line, width = reader.line_num, len(names)
    sample = [row for row in islice(reader, _SAMPLE_ROWS) if len(row) == width]
    places, phrase = choose_columns(names, sample, columns)
    if not find_named(names, columns) and _is_data_row(names, list(zip(*sample, strict=True)), places[0]):
        raise ForeignTableError("seems to have no header; insert one with the name text above the sentences")
    headings = [names, *sample[: header.count_further_headers(names, sample)]]
    yield Source(phrase + (f"; header in line {header_line}" if header_line > 1 else ""))
    file.seek(0)
    for record in _parse_records(islice(read_lines(file), header_line, None), separator, header_line):
        if isinstance(record, Skipped):
            yield record
            continue
        place, row = record
        if row in headings or not any(map(str.strip, row)):
            continue
        if width == 1:  # The separator can only be part of the text.
            yield from _stream_cells([separator.join(row)], place)
        elif len(row) <= places[-1] or any(map(str.strip, row[width:])):
            yield Skipped(f"does not have the header's {width} fields; put double quotes around each text", place)
        else:
            yield from _stream_cells([row[column] for column in places], place)


def _parse_records(
    lines: Iterable[str | None], separator: str, offset: int
) -> Iterator[tuple[str, list[str]] | Skipped]:
    def require_line(line: str | None) -> str:
        if line is None:
            raise ForeignTableError(_TOO_LONG)
        return line

    # Unlike a generator, map and csv.reader both resume after an exception.
    reader = csv.reader(map(require_line, lines), delimiter=separator, strict=True)
    while True:
        first = offset + reader.line_num + 1
        try:
            yield f"line {first}", next(reader)
        except StopIteration:
            return
        except ForeignTableError:
            offset += 1
            yield Skipped(_TOO_LONG, f"line {first}")
        except csv.Error:
            last = offset + reader.line_num
            place = f"lines {first} to {last}" if last > first else f"line {first}"
            yield Skipped("has an unmatched double quote; close it, or double it in a text", place, last - first + 1)


def _parse_object(line: str) -> dict[str, Any] | None:
    try:
        row = json.loads(line.lstrip("\ufeff"), strict=False)
    except (ValueError, RecursionError):
        return None
    return row if isinstance(row, dict) else None


def _sample_objects(file: TextIO) -> list[dict[str, Any]]:
    objects, size = [], 0
    for line in islice(filter(str.strip, filter(None, read_lines(file))), _SAMPLE_ROWS):
        if row := _parse_object(line):
            objects.append(row)
            if (size := size + len(line)) > _SAMPLE_CHARACTERS:
                break
    return objects


def _stream_jsonl(path: Path, columns: Sequence[str]) -> Events:
    with open_text(path) as file:
        objects = _sample_objects(file)
        file.seek(0)
        if not objects:
            is_empty = not file.read(_SAMPLE_CHARACTERS).strip()
            remedy = f"write one object per line, of at most {LONGEST_ROW:,} characters (for an array: jq -c '.[]')"
            yield Source("empty") if is_empty else Skipped(f"is not JSON Lines; {remedy}")
            return
        names = list(dict.fromkeys(name for row in objects for name in row))
        places, phrase = choose_columns(names, [[row.get(name) for name in names] for row in objects], columns)
        wanted = columns or [names[place] for place in places]
        find_keys = lru_cache(lambda keys: [keys[place] for place in find_named(keys, wanted)])
        yield Source(phrase)
        for number, line in enumerate(read_lines(file), start=1):
            place = f"line {number}"
            if line is None:
                yield Skipped(_TOO_LONG, place)
            elif line.isspace():
                continue
            elif (row := _parse_object(line)) is None:
                yield Skipped(_NOT_JSON, place)
            elif keys := find_keys(tuple(row)):
                yield from _stream_cells([row[key] for key in keys], place)
            else:
                yield Skipped("lacks the text column; name each key that holds text with --text", place)


def _stream_parquet(path: Path, columns: Sequence[str]) -> Events:
    if path.suffix.lower() == ".gz":
        raise ForeignTableError("is a gzipped Parquet file, which cannot be streamed; decompress it with gunzip")
    with path.open("rb") as raw:
        try:
            # With these options, pyarrow holds one page at a time, and not a whole row group.
            file = pq.ParquetFile(raw, buffer_size=1 << 20, pre_buffer=False)
            names = [field.name for field in file.schema_arrow if "string" in str(field.type)]
            if not names:
                raise ForeignTableError("has no column of strings; store the text as strings")
            first = islice(file.iter_batches(_BATCH_ROWS, columns=names, use_threads=False), 1)
            sample = [list(row.values()) for batch in first for row in batch.to_pylist()]
            places, phrase = choose_columns(names, sample, columns)
            yield Source(phrase)
            batches = file.iter_batches(_BATCH_ROWS, columns=[names[place] for place in places], use_threads=False)
            for number, row in enumerate((row for batch in batches for row in batch.to_pylist()), start=1):
                yield from _stream_cells(list(row.values()), f"row {number}")
        except (pa.ArrowException, UnicodeDecodeError, OverflowError, OSError):
            yield Skipped("is not valid Parquet, and was not read to its end; download or write it again")


_READERS: dict[str, Callable[[Path, Sequence[str]], Events]] = {
    **dict.fromkeys(("", ".txt", ".text", ".md"), _stream_text),
    **dict.fromkeys((".csv", ".tsv"), _stream_csv),
    **dict.fromkeys((".jsonl", ".ndjson", ".json"), _stream_jsonl),
    **dict.fromkeys((".parquet", ".pq"), _stream_parquet),
}
