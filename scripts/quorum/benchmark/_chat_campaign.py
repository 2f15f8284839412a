"""Read a campaign whose rows are chats, or chats and texts, and account for the text that is not used."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.benchmark import _accepting, _campaign_table, _rows
from quorum.benchmark._campaign_table import ASSIGNMENT, LIKE_ANSWER, LIKE_REQUEST, Table
from quorum.benchmark.task._review import chats as chat_review
from quorum.benchmark.task.definition import Task
from quorum.readers import _chat_tables, _chats, _records
from quorum.readers._account import Account
from quorum.readers.reading import list_names, list_rows, quote
from quorum.readers.submitted_files import FILE_ROW, SubmissionError
from quorum.world import submissions
from quorum.world.axis import Axis

Warn = Callable[[str], None]
MAX_CHARACTERS = 20_000
_CONTROL_CHARACTER = re.compile(r"[\x00-\x08\x0e-\x1f\x7f]")
_WITHDRAWN = re.compile(r"discard(?:ed)?|reject(?:ed)?|skipped|cancell?ed|deleted|ignore", re.IGNORECASE)


def has_chats(path: str | Path, columns: Mapping[str, Any]) -> bool:
    """Whether a file has a chat. Raises what `_campaign_table.load` does."""
    return _campaign_table.load(path, columns).has_chats


def read(
    axis: Axis, source: str | Path | Table, task: Task, warn: Warn, is_strict: bool = False
) -> dict[int, _rows.Row]:
    """Return the accepted rows by their numbers. Raises ValueError without any chat, or if test prompts are copied.

    is_strict: an unusable row is an error too.
    """
    table = source if isinstance(source, Table) else _campaign_table.load(source, {})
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
    phrases = {key for key, words in account.words.items() if words > account.rows[key]}
    parts = {key for key in phrases if LIKE_REQUEST.search(key) or LIKE_ANSWER.search(key) or key == "input"}
    if unread := sorted((account.prose | parts) - {ASSIGNMENT}):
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
        if _is_open(record, table.agent):
            continue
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
    return _accepting.is_general(table.path, number, _campaign_table.get_cell(record, _accepting.GENERAL_HEADINGS))


def _is_open(record: _records.Record, agent: str) -> bool:
    """Whether a row is a kit's assignment in which the member has written nothing."""
    is_untouched = str(record.get(ASSIGNMENT)).endswith(").") and len(str(record.get("invented", "")).split()) <= 1
    return _campaign_table.is_of_kit(record) and is_untouched and not record.keys() - {ASSIGNMENT, agent, "invented"}


def _parse_record(record: _records.Record) -> _chats.Parsed:
    if fault := record.get(_chat_tables.FAULT):
        raise ValueError(fault)
    if _campaign_table.is_of_kit(record) and not {"request", "answer"} & record.keys():
        raise ValueError("has its text in another column; write it under request and answer")
    parsed = _chats.parse(record)
    if isinstance(chat := parsed.content, str):
        return parsed
    if repeated := [key for key in record if f"{key} (repeated)" in record and quote(key) in parsed.source]:
        raise ValueError(
            f"has the column {quote(repeated[0])} more than once; give each turn a row, with a column conversation_id"
        )
    # Prodigy stores its annotator's decision under answer.
    for key in (key for key in ("status", "answer") if key in record and quote(key) not in parsed.source):
        if _WITHDRAWN.fullmatch(str(record[key])):
            raise ValueError(
                f"is marked as unwanted ({key}: {record[key]}); rename that column if it means something else"
            )
    if len(_rows.join(chat)) > MAX_CHARACTERS:
        raise ValueError(f"has over {MAX_CHARACTERS:,} characters")
    if _CONTROL_CHARACTER.search(_rows.join(chat)):
        raise ValueError("has a control character")
    if any(chat_review.is_placeholder(text) for _, text in chat):
        raise ValueError(chat_review.PLACEHOLDER_FAULT)
    return parsed
