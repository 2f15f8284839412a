"""The sentences in a file that others send, a collective or a firm, and who wrote each."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from copy import deepcopy
from dataclasses import replace
from pathlib import Path

import pandas as pd

from quorum.inputs.readers import escapes, foreign, form_responses, kit_rows, kit_sheets, plain_responses
from quorum.inputs.readers.foreign import shown
from quorum.inputs.readers.reading import Reading, Selection, list_names, quote
from quorum.inputs.readers.table import ForeignTable, is_used, select_columns
from quorum.inputs.readers.user_file import Parsed, UserFile, named_errors
from quorum.inputs.readers.user_file import SubmissionError as SubmissionError

FILE_ROW = "file_row"
_LONGEST_REPAIRED = 20_000
"""Repairing an encoding is slow, and a longer text is rejected as too long in any case."""
_NAME_THE_COLUMNS = (
    "Name the columns with --text and --agent, or in the configuration's pool_columns or background_columns"
)
Rows = tuple[list[tuple[object, object]], Sequence[int]]
"""(text, agent) of each row, and its number in the file."""


class NoSentencesError(SubmissionError):
    """A file without rows."""


def read_submission(
    file: str | Path | UserFile | Parsed,
    text: str = "text",
    agent: str = "agent",
    missing: Collection[object] = (),
    with_file_rows: bool = False,
    sheet: str = "",
    header_row: int = 0,
    with_marks: bool = False,
    optional: Sequence[str] = (),
    is_campaign: bool = True,
) -> pd.DataFrame:
    """Columns text and agent (empty where the file names none) of a file, which is parsed unless it has been.

    text, agent: what the file calls these columns. Values are left as they are, but for the form of their
    letters (`foreign.same_form`): `validate_submission` judges them. missing: values that stand for no agent.
    with_file_rows: adds the column FILE_ROW, the row that a spreadsheet shows or the line of a JSONL file.
    with_marks: adds the column invented. For a kit's spreadsheet with an assignment, it sets the attribute is_assigned,
    and adds the column assignment (`kit_rows.identify_assignments`).
    optional: the spellings of one more column, which is added under the first of them, and is empty if it is absent.
    is_campaign: the rows are members' responses, and no owner's corpus. Unwanted and corrected ones are left out
    (`plain_responses`), texts are read as they were typed, and each contributor gets one spelling.
    sheet, header_row: see `Selection`. The frame's `attrs` say what was read (`Reading.attach`).
    Raises SubmissionError for anything that cannot be read (encodings: `foreign.decoded`).
    """
    selection = Selection(sheet, header_row, (text, agent, *optional), uses_others=False, is_campaign=is_campaign)
    file = UserFile(Path(file)) if isinstance(file, str | Path) else file
    parsed = file if isinstance(file, Parsed) else file.parse(selection, text)
    path = parsed.path
    reading = deepcopy(parsed.reading)
    with named_errors(path):
        (rows, numbers), columns = _select(parsed, selection, reading)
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


def _select(parsed: Parsed, selection: Selection, reading: Reading) -> tuple[Rows, str]:
    """Return the rows, and a phrase on their columns."""
    if not parsed.header:
        return ([], []), ""
    text, agent, *optional = selection.names
    if parsed.is_lines:
        return _select_objects(parsed, 0, None, [], selection, reading), "one sentence in each line"
    if parsed.table:
        select_columns(parsed.table, selection, reading)
    texts, agents = _columns(parsed.header, text, agent, reading.explain(selection))
    further = _find_optional(parsed.header, optional)
    contributors = "no contributor column (--agent)"
    if agents is not None:
        contributors = f"contributors in {quote(parsed.header[agents])}"
    if parsed.table:
        rows = _select_cells(replace(parsed.table, reading=reading), texts, agents, further, selection)
    else:
        rows = _select_objects(parsed, texts, agents, further, selection, reading)
    return rows, f"sentences in {quote(parsed.header[texts])}, {contributors}"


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


def _select_cells(
    table: ForeignTable, texts: int, agents: int | None, further: Sequence[int], selection: Selection
) -> Rows:
    if selection.is_campaign:
        table = plain_responses.keep_valid(table, texts, agents)
    if marks := foreign.places_of(kit_rows.INVENTED, table.header):
        table = kit_rows.drop_unused(table, marks[0])
        table.reading.marks = [row[marks[0]].strip() or None for row in table.rows]
    rows: list[tuple[object, object]] = [(row[texts], None if agents is None else row[agents]) for row in table.rows]
    table.reading.optional = [row[place] for place in further for row in table.rows]
    table.reading.is_assigned = kit_rows.is_assigned(table)
    if table.reading.is_assigned:
        table.reading.assignments = kit_rows.identify_assignments(table)
        table.reading.requests = kit_sheets.list_requests(table)
        table.reading.margins = kit_sheets.find_margins(table, texts)
    if marks or table.reading.is_assigned:
        rows = list(zip(kit_rows.collect_texts(table, texts, agents), (name for _, name in rows), strict=True))
    return rows, table.row_numbers


def _select_objects(
    parsed: Parsed, texts: int, agents: int | None, further: Sequence[int], selection: Selection, reading: Reading
) -> Rows:
    text = parsed.header[texts]
    unwanted = dict[int, str]()
    for number, row in parsed.objects:
        if text not in row:
            raise foreign.ForeignTableError(
                f'row {number}: has no key {text}; write an object such as {{"{text}": "..."}}. {_NAME_THE_COLUMNS}'
            )
        if selection.is_campaign and (mark := form_responses.explain_mark(row, [text])):
            unwanted[number] = mark
    kept = [(number, row) for number, row in parsed.objects if number not in unwanted]

    def list_cells(places: Sequence[int]) -> list[object]:
        return [row.get(parsed.header[places[0]]) if places else None for _, row in kept]

    reading.marks = list_cells(foreign.places_of(kit_rows.INVENTED, parsed.header))
    reading.optional = list_cells(further)
    if not parsed.is_lines and (unused := [name for name in parsed.header if not is_used(name, selection)]):
        reading.left_out.append(list_names(unused, "column"))
    plain_responses.note_unwanted(unwanted, reading)
    rows = zip(list_cells([texts]), list_cells([] if agents is None else [agents]), strict=True)
    return list(rows), [number for number, _ in kept]
