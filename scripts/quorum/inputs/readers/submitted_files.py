"""Files of sentences that others send, a collective or a firm: CSV, .xlsx, JSONL or Parquet, read as they come."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from pathlib import Path

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq

from quorum.inputs.readers import escapes, foreign, form_responses, kit_rows, kit_sheets, plain_responses
from quorum.inputs.readers.foreign import CSV, JSON_LINES, PARQUET, shown
from quorum.inputs.readers.limits import MOST_BYTES, MOST_ROWS, too_many_rows
from quorum.inputs.readers.reading import Reading, Selection, list_names, quote

FILE_ROW = "file_row"
_BATCH = 10_000
_LONGEST_REPAIRED = 20_000
"""Repairing an encoding is slow, and a longer text is rejected as too long in any case."""
_NAME_THE_COLUMNS = (
    "Name the columns with --text and --agent, or in the configuration's pool_columns or background_columns"
)
Rows = tuple[list[tuple[object, object]], Sequence[int], Reading, str]
"""(text, agent) of each row, its number in the file, the account of the file, and a phrase on its columns."""


class SubmissionError(ValueError):
    """A submitted file that cannot be read; the message names the file, the row or column, and what to do."""


class NoSentencesError(SubmissionError):
    """A file without rows."""


def read_submission(
    path: str | Path,
    text: str = "text",
    agent: str = "agent",
    content: bytes | None = None,
    most_rows: int = MOST_ROWS,
    missing: Collection[object] = (),
    with_file_rows: bool = False,
    sheet: str = "",
    header_row: int = 0,
    with_marks: bool = False,
    optional: Sequence[str] = (),
    is_campaign: bool = True,
) -> pd.DataFrame:
    """Columns text and agent (empty where the file names none) of a CSV, .xlsx, JSONL or Parquet file.

    text, agent: what the file calls these columns. Values are left as they are, but for the form of their
    letters (`foreign.same_form`): `validate_submission` judges them. missing: values that stand for no agent.
    with_file_rows: adds the column FILE_ROW, the row that a spreadsheet shows or the line of a JSONL file.
    with_marks: adds the column invented. For a kit's spreadsheet with an assignment, it sets the attribute is_assigned,
    and adds the column assignment (`kit_rows.identify_assignments`).
    optional: the spellings of one more column, which is added under the first of them, and is empty if it is absent.
    is_campaign: the rows are members' responses, and no owner's corpus. Unwanted and corrected ones are left out
    (`plain_responses`), texts are read as they were typed, and each contributor gets one spelling.
    sheet, header_row: see `Selection`. The frame's `attrs` say what was read (`Reading.attach`).
    content: its bytes, where they have been read. Raises SubmissionError for anything that cannot be read (encodings:
    `foreign.decoded`), or that has more than `most_rows` rows.
    """
    path = Path(path)
    readers = {CSV: _read_csv, JSON_LINES: _read_jsonl, PARQUET: _read_parquet}
    selection = Selection(sheet, header_row, (text, agent, *optional), uses_others=False, file_name=path.name)
    selection = replace(selection, is_campaign=is_campaign)
    try:
        read = _read_lines if path.suffix.lower() == ".txt" else readers[foreign.form_of(path)]
        content = path.read_bytes() if content is None else content
        rows, numbers, reading, columns = read(content, selection, most_rows) if content else _no_rows()
    except foreign.ForeignTableError as error:
        raise SubmissionError(f"{path}: {error}") from error
    except OSError as error:
        raise SubmissionError(f"{path}: cannot be read ({error.strerror or error}); check the path") from error
    if not rows and reading.unwanted:
        raise NoSentencesError(f"{path}: has no sentences to use; {'. '.join(reading.warnings)}")
    if not rows:
        raise NoSentencesError(
            f"{path}: has no sentences; write one per row, in a column {text}{reading.explain(selection)}"
        )
    if is_campaign:
        rows = [(_restore(sentence), name) for sentence, name in rows]
    codes = {str(code) for code in missing}
    whole = [
        (_same_form(sentence), None if codes and str(name).strip().removesuffix(".0") in codes else _same_form(name))
        for sentence, name in rows
    ]
    found = pd.DataFrame(whole, columns=["text", "agent"], dtype="object")
    if is_campaign:
        found["agent"] = pd.Series(plain_responses.unify_agents(found["agent"].tolist(), reading), dtype="object")
    if optional:
        found[optional[0]] = pd.Series(reading.optional or [None] * len(found), dtype="object")
    if with_marks:
        found[kit_rows.INVENTED] = pd.Series(reading.marks or [None] * len(found), dtype="object")
        found.attrs["is_assigned"] = reading.is_assigned
        if reading.is_assigned:
            found[kit_rows.ASSIGNMENT] = list(reading.assignments)
            found["request"] = list(reading.requests)
            found["is_margin"] = list(reading.margins)
    return reading.attach(found.assign(**{FILE_ROW: list(numbers)}) if with_file_rows else found, columns, selection)


def _no_rows() -> Rows:
    return [], [], Reading(), ""


def _name_columns(text: str, agent: str | None) -> str:
    contributors = "no contributor column (--agent)" if agent is None else f"contributors in {quote(agent)}"
    return f"sentences in {quote(text)}, {contributors}"


def _note_unused(names: Iterable[str], used: Collection[str]) -> Reading:
    unused = [name for name in names if name not in used]
    return Reading(left_out=[list_names(unused, "column")] if unused else [])


def _restore(value: object) -> object:
    return escapes.restore(value) if isinstance(value, str) and len(value) <= _LONGEST_REPAIRED else value


def _same_form(value: object) -> object:
    return foreign.same_form(value) if isinstance(value, str) and len(value) <= _LONGEST_REPAIRED else value


def _columns(names: Sequence[str], text: str, agent: str, hint: str = "") -> tuple[int, int | None]:
    """The places of the columns text and agent (None without one), in other capitals where none has just that name."""
    names = [foreign.plain_name(name) for name in names]
    texts, agents = (foreign.places_of(foreign.plain_name(name), names) for name in (text, agent))
    # A file may be without senders, but not without a column that the configuration names.
    named = agent != "agent"
    if len(texts) != 1 or len(agents) > 1 or (named and not agents):
        raise foreign.ForeignTableError(
            f"needs one column {text} and {'one' if named else 'at most one'} column {agent}; found "
            f"{[shown(c, 60) for c in names[:20]]}. {_NAME_THE_COLUMNS}{hint}"
        )
    return texts[0], agents[0] if agents else None


def _find_optional(names: Sequence[str], spellings: Sequence[str]) -> list[int]:
    """Return the place of the column with the first spelling that occurs, or no place."""
    plain = [foreign.plain_name(name) for name in names]
    places = next(filter(None, (foreign.places_of(spelling, plain) for spelling in spellings)), list[int]())
    if len(places) > 1:
        raise foreign.ForeignTableError(f"has {len(places)} columns {spellings[0]}; keep one")
    return places


def _read_csv(content: bytes, selection: Selection, most_rows: int) -> Rows:
    text, agent, *optional = selection.names
    table = foreign.read_csv(content, text, most_rows, selection=selection)
    if not table.header:
        return _no_rows()
    texts, agents = _columns(table.header, text, agent, table.reading.explain(selection))
    if selection.is_campaign:
        table = plain_responses.keep_valid(table, texts, agents)
    if marks := foreign.places_of(kit_rows.INVENTED, table.header):
        table = kit_rows.drop_unused(table, marks[0])
        table.reading.marks = [row[marks[0]].strip() or None for row in table.rows]
    rows: list[tuple[object, object]] = [(row[texts], None if agents is None else row[agents]) for row in table.rows]
    table.reading.optional = [row[place] for place in _find_optional(table.header, optional) for row in table.rows]
    table.reading.is_assigned = kit_rows.is_assigned(table)
    if table.reading.is_assigned:
        table.reading.assignments = kit_rows.identify_assignments(table)
        table.reading.requests = kit_sheets.list_requests(table)
        table.reading.margins = kit_sheets.find_margins(table, texts)
    if marks or table.reading.is_assigned:
        rows = list(zip(kit_rows.collect_texts(table, texts, agents), (name for _, name in rows), strict=True))
    columns = _name_columns(table.header[texts], None if agents is None else table.header[agents])
    return rows, table.row_numbers, table.reading, columns


def _read_lines(content: bytes, selection: Selection, most_rows: int) -> Rows:
    """A text file has one row in each line, unless it is a table with a header."""
    reading = Reading()
    lines = re.split(r"\r\n?|\n", foreign.unfence(foreign.decoded(content), reading), maxsplit=most_rows + 1)
    first = next(filter(None, lines), "")
    if "\t" in first or selection.names[0].lower() in re.split(r"\s*[,;]\s*", first.lower().replace('"', "").strip()):
        return _read_csv(content, selection, most_rows)
    if len(lines) > most_rows + 1:
        raise too_many_rows(most_rows)
    numbers = [number for number, line in enumerate(lines, start=1) if line.strip()]
    return [(lines[number - 1], None) for number in numbers], numbers, reading, "one sentence in each line"


def _read_jsonl(content: bytes, selection: Selection, most_rows: int) -> Rows:
    text, agent, *optional = selection.names
    rows, numbers, places = list[tuple[object, object]](), [], dict[tuple[str, ...], list[list[int]]]()
    named, marks, cells = agent == "agent", [], []
    unwanted = dict[int, str]()
    for number, row in foreign.json_rows(content, most_rows):
        if (keys := tuple(row)) not in places:
            places[keys] = [foreign.places_of(foreign.plain_name(name), keys) for name in (text, agent)]
            places[keys].append(_find_optional(keys, optional))
        texts, agents, further = places[keys]
        if not texts:
            raise foreign.ForeignTableError(
                f'line {number}: has no key {text}; write an object such as {{"{text}": "..."}}. {_NAME_THE_COLUMNS}'
            )
        if len(texts) > 1 or len(agents) > 1:
            raise foreign.ForeignTableError(f"line {number}: has the key {text} or {agent} in two spellings; keep one")
        if selection.is_campaign and (mark := form_responses.explain_mark(row, [keys[texts[0]]])):
            unwanted[number] = mark
            continue
        rows.append((row[keys[texts[0]]], row[keys[agents[0]]] if agents else None))
        numbers.append(number)
        marks.append(row.get(kit_rows.INVENTED))
        cells.append(row[keys[further[0]]] if further else None)
        named |= bool(agents)
    if rows and not named:
        raise foreign.ForeignTableError(f"no line has the contributor key {agent}. {_NAME_THE_COLUMNS}")
    used = {keys[place] for keys, found in places.items() for matches in found for place in matches}
    columns = _name_columns(text, agent if any(agents for _, agents, _ in places.values()) else None)
    reading = _note_unused(dict.fromkeys(key for keys in places for key in keys), used)
    reading.marks, reading.optional = marks, cells
    plain_responses.note_unwanted(unwanted, reading)
    return rows, numbers, reading, columns


def _read_parquet(content: bytes, selection: Selection, most_rows: int) -> Rows:
    """A file says little of what it decodes to: values that repeat stay a dictionary until they have been measured."""
    rows: list[tuple[object, object]] = []
    marks: list[str] = []
    size, cells, (text, agent, *optional) = 0, list[object](), selection.names
    try:
        schema = pq.read_schema(pa.BufferReader(content))
        named = [schema.names[place] for place in _columns(schema.names, text, agent) if place is not None]
        further = [schema.names[place] for place in _find_optional(schema.names, optional)]
        wanted = named + further
        # Bytes are no text, but can be a name; those of a fixed size are decoded before they could be measured.
        for name, refused in zip(wanted, ("binary", "fixed_size_binary", "fixed_size_binary"), strict=False):
            kind = schema.field(name).type
            if pa.types.is_nested(kind) or refused in str(kind):
                raise foreign.ForeignTableError(f"column {name} has type {kind}, not text; store one string per row")
        flat = [field.name for field in schema if not (pa.types.is_nested(field.type) or "binary" in str(field.type))]
        marking = [
            name for name in flat if selection.is_campaign and name not in wanted and form_responses.may_mark(name)
        ]
        wanted += marking
        metadata = pq.read_metadata(pa.BufferReader(content))
        foreign.require_parquet_limits(metadata, most_rows)
        delta = _delta_encoded(metadata, wanted)
        # These cannot be read as a dictionary. No value is larger than its column chunk, which bounds a batch.
        batch_size = max(1, min(_BATCH, MOST_BYTES // 8 // max([1, *delta.values()])))
        with pq.ParquetFile(pa.BufferReader(content), read_dictionary=[n for n in wanted if n not in delta]) as file:
            for batch in file.iter_batches(batch_size, columns=wanted):
                batch.validate(full=True)
                size += sum(_decoded_size(column) for column in batch.columns)
                if size > MOST_BYTES:
                    raise foreign.ForeignTableError(
                        f"holds more than {MOST_BYTES:,} bytes of text when decoded; split it"
                    )
                if marking:
                    marks += map(form_responses.explain_mark, batch.select(marking).to_pylist())
                texts, *agents = (batch[name].to_pylist() for name in named)
                cells += (cell for name in further for cell in batch[name].to_pylist())
                rows += zip(texts, agents[0] if agents else [None] * batch.num_rows, strict=True)
    except (pa.ArrowException, UnicodeDecodeError, OverflowError, OSError) as error:
        raise foreign.ForeignTableError(f"not a readable Parquet file ({error}); write it again") from error
    columns = _name_columns(named[0], named[1] if len(named) > 1 else None)
    unwanted = {number: mark for number, mark in enumerate(marks, start=1) if mark}
    numbers = [number for number in range(1, len(rows) + 1) if number not in unwanted]
    reading = _note_unused(schema.names, wanted)
    reading.optional = [cells[number - 1] for number in numbers] if cells else []
    plain_responses.note_unwanted(unwanted, reading)
    return [rows[number - 1] for number in numbers], numbers, reading, columns


def _delta_encoded(metadata: pq.FileMetaData, names: Collection[str]) -> dict[str, int]:
    """Return those of the columns that have a delta encoding, each with the bytes of its largest chunk."""
    found: dict[str, int] = {}
    for group in map(metadata.row_group, range(metadata.num_row_groups)):
        for chunk in map(group.column, range(group.num_columns)):
            if (name := chunk.path_in_schema) in names and any("DELTA" in kind for kind in chunk.encodings):
                found[name] = max(found.get(name, 0), chunk.total_uncompressed_size)
    return found


def _decoded_size(column: pa.Array) -> int:
    """Bytes of a column when each of its values stands for itself."""
    import pyarrow.compute as pc

    if not pa.types.is_dictionary(column.type) or str(column.type.value_type) not in ("string", "binary"):
        return column.nbytes
    return pc.sum(pc.take(pc.binary_length(column.dictionary), column.indices)).as_py() or 0
