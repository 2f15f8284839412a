"""Load the records of a campaign's file, tell whether they are chats, and name the columns that are not read."""

from __future__ import annotations

import re
import shlex
from collections.abc import Callable, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from quorum.campaign import campaign_columns
from quorum.campaign.limits import MIN_ROWS
from quorum.campaign.row_format import GivenRow
from quorum.inputs.readers import (
    chat_rows,
    chat_tables,
    form_responses,
    ids,
    message_lists,
    record_stream,
    several_chats,
    shards,
)
from quorum.inputs.readers.foreign import is_missing
from quorum.inputs.readers.header import SAMPLE_ROWS
from quorum.inputs.readers.kit_sheets import GENERAL_HEADINGS, TASKS
from quorum.inputs.readers.names import same_form
from quorum.inputs.readers.prose import is_prose
from quorum.inputs.readers.reading import Selection, list_names, quote
from quorum.inputs.readers.submitted_files import NoSentencesError, SubmissionError
from quorum.inputs.readers.user_file import Parsed, UnreadableError, UserFile, named_errors, split_headings
from quorum.storage.plain import escaped

REQUEST, ANSWER, ASSIGNMENT = "request", "answer", "assignment"
"""The columns of a kit's sheet."""
OPTIONS = {REQUEST: "", ANSWER: "", "is_plain": False}
"""The options that only a command has, with their defaults. is_plain: the user has named the column of texts."""
LIKE_REQUEST = re.compile(r"request|prompt|question|instruction|query|\bask|^user$")
LIKE_ANSWER = re.compile(r"answer|response|reply|output|completion")
_CONTRIBUTORS = ("agent", "contributor")
_REQUESTS = (REQUEST, "prompt", "instruction")
_INVENTED = re.compile(r"invented\W*(?:\(.*\))?|(?:is|was) (?:\w+ ){1,2}invented\W*")
_SAMPLE = 200


@dataclass
class Table:
    """A file's records, one for each chat or text.

    agent: the heading of the contributors. is_named: the user has named the columns to read.
    parsed: the file as its parser returned it, from which plain rows are taken.
    """

    path: Path
    records: chat_tables.Numbered = field(default_factory=list)
    has_chats: bool = False
    warnings: list[str] = field(default_factory=list)
    agent: str = "agent"
    is_named: bool = False
    parsed: Parsed = field(default_factory=lambda: Parsed(Path()))

    def list_contributors(self) -> dict[int, str | None]:
        """Return the contributor of each row, in the first of their spellings."""
        headings = (self.agent, *_CONTRIBUTORS)
        names = {number: name_contributor(get_cell(record, headings)) for number, record in self.records}
        spellings = ids.unify_names(filter(None, names.values()))
        return {number: name and spellings[name] for number, name in names.items()}

    def regroup(self) -> None:
        """Give each chat one record, if the table has chats. Raises SubmissionError if a column is ambiguous."""
        agent = self.agent if any(self.agent in record for _, record in self.records[:_SAMPLE]) else "contributor"
        records = several_chats.split_rows(self.records)
        if len(records) > len(self.records):
            self.warnings.append("a row with several requests is read as that many separate chats")
        records = campaign_columns.set_aside(records, campaign_columns.list_rivals(records))
        doubtful = campaign_columns.list_doubtful(records)
        chat = next((record for _, record in records if doubtful and chat_rows.is_chat(record)), None)
        if chat and not self.is_named:
            parts = [message_lists.find_key(chat, names) for names in (message_lists.REQUESTS, message_lists.ANSWERS)]
            if doubtful := [key for key in doubtful if key not in parts]:
                flags = _advise_on_columns([parts[0] or REQUEST, parts[1] or ANSWER])
                raise SubmissionError(f"{self.path}: {campaign_columns.explain_doubt(doubtful, flags)}")
        records = chat_tables.regroup(campaign_columns.set_aside(records, doubtful), agent, self.warnings.append)
        self.has_chats = any(_has_chat(record) or chat_tables.FAULT in record for _, record in records)
        self.records = records if self.has_chats else self.records


def get_cell(record: record_stream.Record, headings: Sequence[str]) -> object:
    """Return the cell under the first of the headings that a record has, or None."""
    return next((record[heading] for heading in headings if heading in record), None)


def get_invented(record: record_stream.Record) -> object:
    """Return the cell that says whether a row is invented, or None. A form asks that as a question."""
    return next((cell for heading, cell in record.items() if _INVENTED.fullmatch(heading)), None)


def name_contributor(cell: object) -> str | None:
    """Return a cell's contributor, or None if it is empty."""
    name = "" if is_missing(cell) else same_form(str(cell)).strip()
    # A column of whole numbers with a gap is read as 1.0, 2.0 and so on.
    return escaped(name.removesuffix(".0")) or None


def drop_options(columns: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options that the configuration and the reader of plain rows have."""
    return {key: value for key, value in columns.items() if key not in OPTIONS}


def get_assignment(record: record_stream.Record) -> str:
    """Return a row's assignment with single spaces, which a form or a paste may have changed."""
    return " ".join(str(record.get(ASSIGNMENT, "")).split())


def is_of_kit(record: record_stream.Record) -> bool:
    """Whether a row is one of a kit's assignments."""
    return bool(re.match(r"\d+\. Occasion: ", get_assignment(record)))


def _has_chat(record: record_stream.Record) -> bool:
    return chat_rows.is_chat(record) or is_of_kit(record)


def load(file: str | Path | UserFile, columns: Mapping[str, Any]) -> Table:
    """Return a file's records. Raises SubmissionError if it cannot be parsed, or its chats' columns are ambiguous.

    columns: text, agent, sheet and header_row as for plain rows, and the OPTIONS. With another column of texts than
    text, the rows are plain.
    """
    file = file if isinstance(file, UserFile) else UserFile(Path(file))
    path = file.path
    named = {part: record_stream.fold(columns[part]) for part in (REQUEST, ANSWER) if columns.get(part)}
    text = record_stream.fold(columns.get("text") or "text")
    table = Table(path, agent=record_stream.fold(columns.get("agent") or "agent"))
    table.is_named = bool(named or columns.get("is_plain")) or text != "text"
    headings = [named[REQUEST]] if named else [text] if text != "text" else [text, REQUEST, "prompt", "messages"]
    table.parsed, records = _parse(file, headings, columns)
    table.records = [(number, chat_tables.flatten_annotations(record)) for number, record in records]
    if named:
        check_cells(table)
        _rename(table, named)
    if columns.get("is_plain"):
        table.has_chats = text == "text" and any(_has_chat(record) for _, record in table.records)
    elif text == "text":
        table.regroup()
    if table.has_chats:
        if table.agent not in _CONTRIBUTORS and not any(table.agent in record for _, record in table.records):
            raise SubmissionError(f"{path}: has nothing in the column {quote(table.agent)}; correct --agent")
        table.warnings += check_cells(table)
    return table


def from_rows(rows: Sequence[GivenRow], path: Path = Path("rows")) -> Table:
    """As `load`, for rows in memory. path: the file to which they were written, if there is one."""
    records = [record_stream.tidy([("text", row)] if isinstance(row, str) else row.items()) for row in rows]
    table = Table(path, list(enumerate(records, start=1)))
    table.regroup()
    return table


def check_cells(table: Table) -> list[str]:
    """Return the warnings on a file of which all columns count. Raises SubmissionError for an uncalculated formula."""
    reading = deepcopy(table.parsed.reading)
    if (sheet := table.parsed.table) and sheet.check_cells:
        with named_errors(table.path):
            sheet.check_cells(Selection(), reading)
    return reading.warnings


def _parse(file: UserFile, headings: Sequence[str], columns: Mapping[str, Any]) -> tuple[Parsed, chat_tables.Numbered]:
    """Return the file and its records. A spreadsheet's sheet and header have the first heading that occurs."""
    text = columns.get("text") or "text"
    others = (columns.get("agent") or "agent", *GENERAL_HEADINGS)
    first: tuple[Parsed, chat_tables.Numbered] | None = None
    errors = []
    for heading in headings:
        if first and not _may_be_elsewhere(first[0], heading):
            continue
        selection = Selection(columns.get("sheet") or "", columns.get("header_row") or 0, (heading, *others))
        try:
            parsed = file.parse(selection, text)
        except UnreadableError as error:
            is_on_other_sheet = heading != headings[0] and getattr(error.__cause__, "likely_sheets", None)
            has_enough = bool(first and len(first[1]) >= MIN_ROWS)
            if file.form not in (shards.CSV, shards.TEXT) or (is_on_other_sheet and not has_enough):
                raise
            errors.append(error)
            continue
        records = list(parsed.stream_records())
        if not parsed.is_lines and any(heading in record or _has_chat(record) for _, record in records):
            return parsed, records
        if heading == headings[0]:
            first = parsed, records
    if not first:
        raise errors[0]
    return first


def _may_be_elsewhere(parsed: Parsed, heading: str) -> bool:
    """Whether a search for this heading could find another sheet, header row or separator."""
    if parsed.is_lines:
        return any(heading in split_headings(*row.values()) for _, row in parsed.objects[:1])
    if not parsed.table:
        return False
    if parsed.reading.other_sheets:
        return True
    if heading in map(record_stream.fold, parsed.header):
        return False
    rows = [parsed.header, *parsed.table.rows[:SAMPLE_ROWS]]
    return parsed.reading.header_row > 1 or any(heading in split_headings(cell) for row in rows for cell in row)


def _rename(table: Table, named: Mapping[str, str]) -> None:
    """Give the named columns the usual headings, and take those from any column that would go before them."""
    columns = list(dict.fromkeys(key for _, record in table.records for key in record))
    if absent := [name for name in named.values() if name not in columns]:
        present = f". The file has the {list_names(columns, 'column')}" if columns else ""
        raise SubmissionError(
            f"{table.path}: has nothing in the {list_names(absent, 'column')}; correct --request and --answer{present}"
        )
    rivals = ("text", "messages", "conversations", *message_lists.REQUESTS, *message_lists.ANSWERS)
    headings = {key: f"{key} " for key in rivals}
    parts = {name: part for part, name in named.items()}
    for key in columns:
        stem, number = several_chats.read_heading(key)
        if number >= 0 and stem in parts:
            headings[key] = f"{parts[stem]} {number}"
    headings |= {name + end: part + end for part, name in named.items() for end in ("", ".status", " (repeated)")}
    table.records = [
        (number, {headings.get(key, key): cell for key, cell in record.items()}) for number, record in table.records
    ]


def review_plain(table: Table, text: str, warn: Callable[[str], None]) -> None:
    """Warn of a plain file's text that is not read. Raises SubmissionError if the rows may be chats, or halves."""
    text = record_stream.fold(text)
    unread = _list_unread(table, text)
    if not any(text in record for _, record in table.records):
        check_cells(table)  # Formulas without results may be why no text was found.
    if any(re.match(r"\d+\. occasion: ", heading) for heading in unread):  # The other errors would quote the chat.
        raise SubmissionError(
            f"{table.path}: has lost its headings; insert a first row with agent, assignment, request, answer, invented"
        )
    if not table.is_named:
        _refuse_chat_parts(table, text, unread)
    for warning in table.warnings:
        warn(f"{table.path}: {warning}")
    if not any(text in record for _, record in table.records):
        if len(unread) > 1 and text == "text":
            raise SubmissionError(
                f"{table.path}: has text in the {list_names(unread, 'column')}, and none is called text, request or "
                "answer. For chats, rename two of them to request and answer, or name them as in "
                f"{_advise_on_columns(unread)}. For plain rows, name their column with --text"
            )
        if table.parsed.table and table.parsed.header and not table.records:
            raise NoSentencesError(f"{table.path}: has no sentences or chats; write one in each row, below the header")
    elif unread:
        warn(
            f"{table.path}: the text under {list_names(unread)} is not trained on. If the rows are chats, name their "
            f"columns as in {_advise_on_columns([*unread, text])}"
        )


def _refuse_chat_parts(table: Table, text: str, unread: Sequence[str]) -> None:
    """Raise SubmissionError if a column that is named as a part of a chat stands alone, or beside the texts."""
    has_text = any(text in record for _, record in table.records)
    columns = [*unread, text] if has_text else list(unread)
    headings = map(record_stream.fold, table.parsed.header)
    lacks_requests = any(
        LIKE_REQUEST.search(heading) and not any(heading in record for _, record in table.records)
        for heading in headings
    )
    # A form may ask for a sentence under the heading Answer, so answers are half a chat only beside empty requests.
    if len(columns) == 1 and (columns[0] in _REQUESTS or (lacks_requests and LIKE_ANSWER.search(columns[0]))):
        check_cells(table)
        raise SubmissionError(
            f"{table.path}: has text only in the column {quote(columns[0])}, but a chat needs both a request and an "
            f"answer. Fill in the other column, or for plain rows, pass {shlex.join(['--text', columns[0]])}"
        )
    if has_text and (parts := [key for key in unread if LIKE_REQUEST.search(key) or LIKE_ANSWER.search(key)]):
        raise SubmissionError(
            f"{table.path}: has text under {list_names(parts)} beside {quote(text)}. If the rows are chats, call their "
            f"columns request and answer, or name them as in {_advise_on_columns([*parts, text])}. For plain rows, "
            f"delete the other text, or pass {escaped(shlex.join(['--text', text]))}"
        )


def _list_unread(table: Table, text: str) -> list[str]:
    """Return the other columns with sentences, or with phrases under a chat's heading. One value for all is no text."""
    cells: dict[str, list[str]] = {}
    for _, record in table.records[:_SAMPLE]:
        for key, cell in record.items():
            cells.setdefault(key, []).append(" ".join(message_lists.list_texts(cell)))
    unread = []
    for key, values in cells.items():
        is_part = LIKE_REQUEST.search(key) or LIKE_ANSWER.search(key)
        has_phrases = any(" " in value.strip() or "?" in value for value in values)
        is_text = (is_part and has_phrases) or (is_prose(values) and len(set(values)) > (len(values) > 2))
        if is_text and key not in (text, *TASKS) and not form_responses.find_time(values):
            unread.append(key)
    return unread


def _advise_on_columns(columns: Sequence[str]) -> str:
    """Return the flags for the likeliest pair: by the headings, and else in their order."""
    request = min(columns, key=lambda key: (not LIKE_REQUEST.search(key), bool(LIKE_ANSWER.search(key))))
    others = [key for key in columns if key != request]
    answer = min(others, key=lambda key: (not LIKE_ANSWER.search(key), key != "text"))
    return escaped(shlex.join(["--request", request, "--answer", answer]))
