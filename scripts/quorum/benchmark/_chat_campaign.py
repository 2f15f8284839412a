"""Read a campaign whose rows are chats, or chats and texts, and account for the text that is not used."""

from __future__ import annotations

import re
import shlex
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.benchmark import _accepting, _rows
from quorum.benchmark.task._review import chats as chat_review
from quorum.benchmark.task.definition import Task
from quorum.readers import _chat_tables, _chats, _messages, _records
from quorum.readers._account import Account
from quorum.readers._kit_sheets import TASKS
from quorum.readers._prose import is_prose
from quorum.readers.foreign import is_missing
from quorum.readers.reading import Reading, Selection, list_names, list_rows, quote
from quorum.readers.submitted_files import FILE_ROW, SubmissionError
from quorum.storage.plain import escaped
from quorum.world import submissions
from quorum.world.axis import Axis

Warn = Callable[[str], None]
MAX_CHARACTERS = 20_000
REQUEST, ANSWER, ASSIGNMENT = "request", "answer", "assignment"
"""The columns of a kit's sheet. The first two are also the keys by which `columns` names other ones."""
_CONTROL_CHARACTER = re.compile(r"[\x00-\x08\x0e-\x1f\x7f]")
_CONTRIBUTORS = ("agent", "contributor")
_SAMPLE = 200


@dataclass
class Table:
    """A file's records, one for each chat or text. agent: the heading of the contributors.

    is_empty: the file is a spreadsheet with nothing below its header.
    """

    path: Path
    records: _chat_tables.Numbered = field(default_factory=list)
    has_chats: bool = False
    warnings: list[str] = field(default_factory=list)
    agent: str = "agent"
    is_empty: bool = False

    def list_contributors(self) -> dict[int, str | None]:
        """Return the contributor of each row."""
        cells = (
            (number, record.get(_messages.find_key(record, (self.agent, *_CONTRIBUTORS))))
            for number, record in self.records
        )
        return {number: name_contributor(cell) for number, cell in cells}


def name_contributor(cell: object) -> str | None:
    """Return a cell's contributor, or None if it is empty."""
    name = "" if is_missing(cell) else str(cell).strip()
    # A column of whole numbers with a gap is read as 1.0, 2.0 and so on.
    return escaped(name.removesuffix(".0")) or None


def load(path: str | Path, columns: Mapping[str, Any]) -> Table:
    """Return a file's records. Raises ValueError if they seem to be chats, and cannot be read as such.

    columns: text, agent, sheet and header_row as for plain rows, and request and answer. If it names the column of
    texts, the rows are plain. The reader of plain rows explains any other fault, and the table is then empty.
    """
    named = {part: _records.fold(columns[part]) for part in (REQUEST, ANSWER) if columns.get(part)}
    text = _records.fold(columns.get("text") or "text")
    table = Table(Path(path), agent=_records.fold(columns.get("agent") or "agent"))
    readings = list[Reading]()
    for heading in [named[REQUEST]] if named else [text] if text != "text" else [text, REQUEST, "prompt", "messages"]:
        selection = Selection(
            columns.get("sheet") or "", columns.get("header_row") or 0, [heading], file_name=table.path.name
        )
        records: _chat_tables.Numbered = []
        try:
            records.extend(_records.stream_records(table.path, attempt := list[Reading](), selection))
        except (ValueError, OSError) as error:
            is_on_other_sheet = heading != text and getattr(error.__cause__, "likely_sheets", None)
            if named or is_on_other_sheet or (text == "text" and any(_chats.is_chat(row) for _, row in records)):
                raise SubmissionError(str(error)) from error.__cause__
            continue
        is_found = any(heading in record or _chats.is_chat(record) or _is_of_kit(record) for _, record in records)
        if is_found or not readings:
            table.records, readings = records, attempt
        if is_found or not attempt:  # Only a spreadsheet has other sheets and header rows to try.
            break
    table.is_empty = bool(readings) and not table.records and bool(readings[0].header_row)
    if text == "text" or named:
        regrouped = _chat_tables.regroup(_rename(table, named), table.warnings.append)
        table.has_chats = any(_chats.is_chat(record) or _is_of_kit(record) for _, record in regrouped)
        table.records = regrouped
    if not table.has_chats:
        table.warnings.clear()
        return table
    if table.agent not in _CONTRIBUTORS and not any(table.agent in record for _, record in table.records):
        raise SubmissionError(f"{path}: has nothing in the column {quote(table.agent)}; correct --agent")
    table.warnings += [warning for reading in readings for warning in reading.warnings]
    return table


def _is_of_kit(record: _records.Record) -> bool:
    return bool(re.match(r"\d+\. Occasion: ", str(record.get(ASSIGNMENT, ""))))


def _rename(table: Table, named: Mapping[str, str]) -> _chat_tables.Numbered:
    """Give the named columns the usual headings, and take those from any column that would go before them."""
    if not named:
        return table.records
    if absent := [name for name in named.values() if name not in _list_columns(table)]:
        raise SubmissionError(
            f"{table.path}: has nothing in the {list_names(absent, 'column')}; correct --request and --answer. The "
            f"file has the {list_names(_list_columns(table), 'column')}"
        )
    rivals = ("text", "messages", "conversations", *_messages.REQUESTS, *_messages.ANSWERS)
    headings = {key: f"{key} " for key in rivals} | {name: part for part, name in named.items()}
    return [
        (number, {headings.get(key, key): cell for key, cell in record.items()}) for number, record in table.records
    ]


def _list_columns(table: Table) -> list[str]:
    flattened = _chat_tables.regroup(table.records[:_SAMPLE], lambda _: None)
    return list(dict.fromkeys(key for _, record in (*table.records, *flattened) for key in record))


def has_chats(path: str | Path, columns: Mapping[str, Any]) -> bool:
    """Whether a file has a chat. Raises what `load` does."""
    return load(path, columns).has_chats


def list_unread(table: Table, text: str) -> list[str]:
    """Return the columns of a plain file, beside that of its texts, which have sentences or are named like requests."""
    cells: dict[str, list[str]] = {}
    for _, record in table.records[:_SAMPLE]:
        for key, cell in record.items():
            cells.setdefault(key, []).append(" ".join(_messages.list_texts(cell)))
    return [
        key
        for key, values in cells.items()
        if key not in (_records.fold(text), *TASKS)
        and (is_prose(values) or (key in (*_messages.REQUESTS[:6], *_messages.ANSWERS[:9]) and any(values)))
    ]


def advise_on_columns(request: str, answer: str) -> str:
    """Return the flags that read two columns as chats."""
    return escaped(shlex.join(["--request", request, "--answer", answer]))


def read(
    axis: Axis, source: str | Path | Table, task: Task, warn: Warn, is_strict: bool = False
) -> dict[int, _rows.Row]:
    """Return the accepted rows by their numbers. Raises ValueError without any chat, or if test prompts are copied.

    is_strict: an unusable row is an error too.
    """
    table = source if isinstance(source, Table) else load(source, {})
    rows, account = parse(axis, table)
    if (account.skipped and is_strict) or all(isinstance(row, str) for row in rows.values()):
        raise SubmissionError(f"{describe_skipped(account) or f'{table.path}: has no chat'}. Correct or remove them")
    if account.skipped:
        warn(f"{describe_skipped(account)}. They are left out")
    for warning in list_warnings(table, rows, account):
        warn(warning)
    texts = {number: _rows.join(row) for number, row in rows.items()}
    return {number: rows[number] for number in _accepting.drop_copies(table.path, texts, warn, task)}


def describe_skipped(account: Account) -> str:
    """Return the unusable rows with their reasons, or an empty string."""
    faults = [f"{list_rows(numbers)} ({reason})" for reason, numbers in account.skipped.items()]
    count = sum(map(len, account.skipped.values()))
    return f"{account.file}: {count:,} of {account.count:,} rows are unusable: {'; '.join(faults[:12])}" * bool(count)


def list_warnings(table: Table, rows: Mapping[int, _rows.Row], account: Account) -> Iterator[str]:
    """Yield what is doubtful about the file and its usable rows, as for a corpus."""
    yield from (f"{table.path}: {warning}" for warning in table.warnings)
    if unread := sorted(account.prose - {ASSIGNMENT}):
        yield f"{table.path}: the text under {list_names(unread)} is not trained on; move it into the messages"
    for remark, numbers in account.remarks.items():
        yield f"{table.path}, {list_rows(numbers)}: {remark}"
    chats = [(str(table.path), number, row) for number, row in rows.items() if not isinstance(row, str)]
    yield from chat_review.list_campaign_warnings(chats)


def parse(axis: Axis | None, table: Table) -> tuple[dict[int, _rows.Row], Account]:
    """Return the usable rows by their numbers, and the account of the others. Without an axis, any text is usable."""
    account = Account(table.path)
    chats, texts, general = dict[_chats.Chat, int](), dict[int, str](), set[int]()
    for number, record in table.records:
        if _is_of_kit(record) and not record.keys() - {ASSIGNMENT, table.agent, "invented"}:
            continue  # An assignment of a kit that is still open.
        account.count += 1
        try:
            parsed = _parse_record(record)
        except ValueError as error:
            account.skip(number, record, str(error))
            continue
        row = parsed.content
        account.add_unread(record, parsed.taken, not isinstance(row, str))
        for remark in dict.fromkeys(parsed.remarks):
            account.remarks[remark].append(number)
        if isinstance(row, str):
            texts[number] = row
            general |= {number} if is_general(table, number, record) else set()
        elif chats.setdefault(row, number) != number:
            account.skip(number, record, "repeats an earlier chat")
    rows: dict[int, _rows.Row] = {number: chat for chat, number in chats.items()}
    if texts and axis:
        given = submissions.join_lines(pd.DataFrame({"text": texts.values(), FILE_ROW: texts.keys()}))
        texts, rejections = _accepting.validate(axis, given, general)
        for number, reason in rejections["reason"].items():
            account.skipped[reason].append(number)
    return dict(sorted((rows | texts).items())), account


def is_general(table: Table, number: int, record: _records.Record) -> bool:
    """Whether a plain row is marked as general text."""
    return _accepting.is_general(
        table.path, number, record.get(_messages.find_key(record, _accepting.GENERAL_HEADINGS))
    )


def _parse_record(record: _records.Record) -> _chats.Parsed:
    if fault := record.get(_chat_tables.FAULT):
        raise ValueError(fault)
    parsed = _chats.parse(record)
    if isinstance(chat := parsed.content, str):
        return parsed
    if repeated := [key for key in record if f"{key} (repeated)" in record and quote(key) in parsed.source]:
        raise ValueError(
            f"has the column {quote(repeated[0])} more than once; give each turn a row, with a column conversation_id"
        )
    if len(_rows.join(chat)) > MAX_CHARACTERS:
        raise ValueError(f"has over {MAX_CHARACTERS:,} characters")
    if _CONTROL_CHARACTER.search(_rows.join(chat)):
        raise ValueError("has a control character")
    if any(chat_review.is_placeholder(text) for _, text in chat):
        raise ValueError(chat_review.PLACEHOLDER_FAULT)
    return parsed
