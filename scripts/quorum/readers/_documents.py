"""Read a whole corpus into memory, with the reader of `quorum scan`."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from quorum.readers import _chats, corpus, foreign, shards
from quorum.readers.limits import MOST_BYTES, MOST_ROWS
from quorum.readers.reading import Selection, list_names

_SAMPLE = "take a random sample of it, since a training draws only corpus.passages"
_ADVICE = {
    r"choose from (.*) with --text COLUMN \(repeatable\)": r"rename one of \1 to text",
    r", or choose a column with --text| \(see --text\)": "",
    r"name each key that holds text with --text": "give it the key text",
}
"""A task has no flag for the column."""
_SENTENCE_END = re.compile(r"""[.!?:\u2026]["')\]\u2019\u201d]*\s*\Z""")
_WIDEST_WRAP = 200


@dataclass
class Documents:
    """rows: texts and chats. notes: how they were read. warnings: what was left out, with its remedy."""

    rows: list[str | _chats.Chat] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)


def read(path: Path) -> Documents:
    """Read a file, or the data files of a folder. Raises ValueError that names the file and the row."""
    found, size = Documents(), 0
    files = list(shards.find_files([path], lambda other, why: found.notes.append(f"without {other.name} ({why})")))
    too_large = ValueError(f"{path}: has over {MOST_BYTES:,} bytes or {MOST_ROWS:,} rows; {_SAMPLE}")
    if sum(file.stat().st_size for file in files) > MOST_BYTES:
        raise too_large
    try:
        if sum(map(_measure_unpacked, files)) > MOST_BYTES:
            raise too_large
        for file in files:
            for row in _stream(file, found):
                size += len(row) if isinstance(row, str) else sum(len(text) for _, text in row)
                found.rows.append(row)
                if size > MOST_BYTES or len(found.rows) > MOST_ROWS:
                    raise too_large
    except MemoryError:
        found.rows.clear()
        raise ValueError(f"{path}: does not fit into this machine's memory; {_SAMPLE}") from None
    return found


def ends_sentence(text: str) -> bool:
    """Whether a text ends as a sentence does."""
    return bool(_SENTENCE_END.search(text[-20:]))


def _measure_unpacked(file: Path) -> int:
    """Count a compressed file's bytes up to the limit, which is many times faster than parsing them."""
    size = 0
    try:
        with shards.open_shard(file) as shard:
            while not shard.is_plain_file and size <= MOST_BYTES and (block := shard.stream.read(1 << 22)):
                size += len(block)
    except foreign.ForeignTableError as error:
        raise ValueError(f"{file}: {error}") from error
    return size


def _stream(file: Path, found: Documents) -> Iterator[str | _chats.Chat]:
    with shards.open_shard(file) as shard:
        form = shard.form
    if file.suffix.lower() in (".xlsx", ".xlsm"):
        yield from _read_table(file, found)
    elif _chats.has_chats(file):
        found.notes.append("chats")
        yield from _chats.stream(file)
    elif form == shards.TEXT:
        yield from _split_text(unicodedata.normalize("NFC", "".join(_scan(file, found))), found)
    elif form == shards.CSV:
        # The reader of spreadsheets knows more of their habits, such as a row of totals, but only the column text.
        try:
            yield from _read_table(file, found)
        except ValueError:
            yield from map(foreign.same_form, _scan(file, found))
    else:
        yield from map(foreign.same_form, _scan(file, found))


def _scan(file: Path, found: Documents) -> Iterator[str]:
    for event in corpus.stream_file(file):
        if isinstance(event, corpus.Skipped):
            raise ValueError(f"{file}{', ' * bool(event.place)}{event.place}: {_adapt(event.problem)}")
        if isinstance(event, corpus.Source):
            found.notes.append(_adapt(event.description))
            if event.description.startswith("columns "):
                found.warnings.append(f"{file}: each cell is a passage of its own; save chats as JSON Lines")
        else:
            yield from [event] if isinstance(event, str) else event.to_pylist()


def _adapt(advice: str) -> str:
    for pattern, replacement in _ADVICE.items():
        advice = re.sub(pattern, replacement, advice)
    return advice


def _read_table(file: Path, found: Documents) -> list[str]:
    selection = Selection(names=("text",), uses_others=False, fixed=("sheet", "header_row"))
    try:
        table = foreign.read_csv(file.read_bytes(), "text", MOST_ROWS, selection=selection)
    except foreign.ForeignTableError as error:
        raise ValueError(f"{file}: {error}") from error
    reading, places = table.reading, foreign.places_of("text", list(map(foreign.plain_name, table.header)))
    if len(places) != 1:
        raise ValueError(f"{file}: needs one column text; rename that of the passages{reading.explain(selection)}")
    found.notes += ['column "text"', *reading.remarks, *(f"without {part}" for part in reading.left_out)]
    found.warnings += [f"{file}: {warning}" for warning in reading.warnings]
    if reading.other_sheets:
        others = list_names(reading.other_sheets, "sheet")
        found.warnings.append(f"{file}: only one sheet is read, and not the {others}; put all passages on one sheet")
    return [foreign.same_form(row[places[0]]) for row in table.rows]


def _split_text(text: str, found: Documents) -> list[str]:
    """Return the lines, or the paragraphs if their lines are hard-wrapped."""
    sample = [own.strip().split("\n") for own in re.split(r"\n\s*\n", text[:100_000].strip())]
    inner = [line for own in sample for line in own[:-1]]
    cut = sum(len(line) < _WIDEST_WRAP and not ends_sentence(line) for line in inner)
    whole = sum(ends_sentence(own[-1]) for own in sample)
    if len(sample) > 2 and 2 * cut > len(inner) and 3 * whole > len(sample):
        found.notes.append("wrapped lines joined into paragraphs")
        return re.split(r"\n\s*\n", text)
    return text.split("\n")
