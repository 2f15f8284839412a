"""Read a campaign whose rows are chats, or chats and texts, and account for the text that is not used."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path

import pandas as pd

from quorum.benchmark import _accepting, _campaign_table, _rows
from quorum.benchmark._campaign_table import ASSIGNMENT, LIKE_ANSWER, LIKE_REQUEST, Table
from quorum.benchmark.task._review import chats as chat_review
from quorum.benchmark.task.definition import Task
from quorum.readers import _chat_tables, _chats, _escapes, _records, _responses
from quorum.readers._account import Account
from quorum.readers.reading import list_names, list_rows, quote
from quorum.readers.submitted_files import FILE_ROW, SubmissionError
from quorum.world import submissions
from quorum.world.axis import Axis

Warn = Callable[[str], None]
MAX_CHARACTERS = 20_000
_CONTROL_CHARACTER = re.compile(r"[\x00-\x08\x0e-\x1f\x7f]")
MIN_WORDS = 8
"""A shorter chat is taken for a remark, which replaces no earlier answer to its assignment."""


def read(
    axis: Axis, source: str | Path | Table, task: Task, warn: Warn, is_strict: bool = False
) -> dict[int, _rows.Row]:
    """Return the accepted rows by their numbers. Raises ValueError without any chat, or if test prompts are copied.

    is_strict: an unusable row is an error too.
    """
    table = source if isinstance(source, Table) else _campaign_table.load(source, {})
    rows, account = parse(axis, table)
    if (account.skipped and is_strict) or all(isinstance(row, str) for row in rows.values()):
        if not account.skipped and account.remarks:
            raise SubmissionError(". ".join([f"{table.path}: has no chat to use", *_list_remarks(table, account)]))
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
    unread = [
        key.strip()
        for key in sorted((account.prose | parts) - {ASSIGNMENT})
        if not _responses.find_time(record.get(key) for _, record in table.records)
    ]
    if unread:
        yield (
            f"{table.path}: the text under {list_names(unread)} is not trained on; what is read is the "
            f"{next(iter(account.sources), 'messages')}. To read other columns, name them with --request and --answer"
        )
    yield from _list_remarks(table, account)
    chats = [(str(table.path), number, row) for number, row in rows.items() if not isinstance(row, str)]
    yield from chat_review.list_campaign_warnings(chats)


def _list_remarks(table: Table, account: Account) -> list[str]:
    return [f"{table.path}, {list_rows(numbers)}: {remark}" for remark, numbers in account.remarks.items()]


def parse(axis: Axis | None, table: Table) -> tuple[dict[int, _rows.Row], Account]:
    """Return the usable rows by their numbers, and the account of the others. Without an axis, any text is usable."""
    account = Account(table.path)
    chats, texts, general = dict[_chats.Chat, int](), dict[int, str](), set[int]()
    records = dict(table.records)
    for number, parsed in _parse_responses(table, account).items():
        record = records[number]
        row = parsed.content
        account.sources[parsed.source] = None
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
    usable = rows | texts
    return {number: usable[number] for number in records if number in usable}, account


def _parse_responses(table: Table, account: Account) -> dict[int, _chats.Parsed]:
    """Return the rows that can be trained, without those that are marked as unwanted or were corrected."""
    contributors = table.list_contributors()
    responses = dict[int, _chats.Parsed]()
    assignments = dict[int, tuple[str, str]]()
    for number, record in table.records:
        if _is_open(record, table.agent):
            continue
        account.count += 1
        if mark := _responses.explain_mark(record):
            account.remarks[mark].append(number)
            continue
        try:
            parsed = _parse_record(record)
        except ValueError as error:
            account.skip(number, record, str(error))
            continue
        # Prodigy stores its annotator's decision under answer.
        if quote("answer") not in parsed.source and record.get("answer") in ("reject", "ignore"):
            account.remarks[_responses.describe_mark("answer", record["answer"])].append(number)
            continue
        responses[number] = parsed
        if ASSIGNMENT in record:
            author = _responses.name_respondent(record, contributors[number])
            assignment = " ".join(str(record[ASSIGNMENT]).split())
            if _campaign_table.is_of_kit(record) or (author and assignment[:1].isdecimal()):
                assignments[number] = author, assignment
    remarks = {number for number in assignments if len(_rows.join(responses[number].content).split()) < MIN_WORDS}
    for number in _responses.find_corrected(assignments, dict(table.records), remarks):
        account.remarks[_responses.CORRECTED].append(number)
        del responses[number]
    return responses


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
        return parsed._replace(content=_escapes.restore(chat))
    if repeated := [key for key in record if f"{key} (repeated)" in record and quote(key) in parsed.source]:
        raise ValueError(
            f"has the column {quote(repeated[0])} more than once; give each turn a row, with a column conversation_id"
        )
    if len(_rows.join(chat)) > MAX_CHARACTERS:
        raise ValueError(f"has over {MAX_CHARACTERS:,} characters")
    remarks = list(parsed.remarks)
    if "request" in record and (added := [key for key in ("system", "context") if quote(key) in parsed.source]):
        remarks.append(f"the text under {list_names(added)} is trained as a part of the chat")
    chat = _restore(chat, remarks)
    if _CONTROL_CHARACTER.search(_rows.join(chat)):
        raise ValueError("has a control character")
    if any(chat_review.is_placeholder(text) for _, text in chat):
        raise ValueError(chat_review.PLACEHOLDER_FAULT)
    return parsed._replace(content=chat, remarks=remarks)


def _restore(chat: _chats.Chat, remarks: list[str]) -> _chats.Chat:
    """Return a chat as it was typed, and add a remark on its escapes. Raises ValueError if a message is then empty."""
    unescaped = tuple((role, _escapes.unescape(text)) for role, text in chat)
    if unescaped != chat and _escapes.is_about_code(_rows.join(chat)):
        remarks.append("escapes such as HTML entities are trained as they are, since the chat is about code")
    elif unescaped != chat:
        remarks.append("escapes such as HTML entities are read as the characters for which they stand")
        chat = unescaped
    for role, text in chat:
        if not _escapes.is_visible(text):
            raise ValueError(_chats.EMPTY_MESSAGE.format(role))
    return tuple((role, _escapes.remove_leftovers(text).strip()) for role, text in chat)
