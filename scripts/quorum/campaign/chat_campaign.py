"""Parse a table whose rows are chats, or chats and texts, and account for the text that is not used."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from quorum.campaign import accepting, campaign_table, row_format
from quorum.campaign.campaign_table import ASSIGNMENT, LIKE_ANSWER, LIKE_REQUEST, Table
from quorum.campaign.entries import Cause, Entry
from quorum.campaign.review import chats as chat_review
from quorum.inputs.chat import Chat, Row
from quorum.inputs.readers import (
    chat_rows,
    chat_tables,
    escapes,
    form_responses,
    kit_sheets,
    message_lists,
    record_stream,
)
from quorum.inputs.readers.accounting import Account
from quorum.inputs.readers.reading import list_names, list_rows, quote

MAX_CHARACTERS = 20_000
_CONTROL_CHARACTER = re.compile(r"[\x00-\x08\x0e-\x1f\x7f]")
_NUMBERED = re.compile(r"(\d+)\. ")
MIN_WORDS = 8
"""A shorter chat is taken for a remark, which replaces no earlier answer to its assignment."""


def parse(table: Table, file: str = "") -> tuple[list[Entry], list[str]]:
    """Return the filled-in rows without those that are unwanted or corrected, and the warnings. file: their origin."""
    account = Account(table.path)
    records = dict(table.records)
    contributors = table.list_contributors()
    rows: dict[int, Row] = {}
    for number, parsed in _parse_responses(table, contributors, account).items():
        rows[number] = parsed.content
        account.sources[parsed.source] = None
        account.add_unread(records[number], parsed.taken, not isinstance(parsed.content, str))
        for remark in dict.fromkeys(parsed.remarks):
            account.remarks[remark].append(number)
    faults = {number: reason for reason, numbers in account.skipped.items() for number in numbers}
    entries = []
    for number in (number for number in records if number in rows or number in faults):
        record = records[number]
        assignment = campaign_table.get_assignment(record)
        numbered = _NUMBERED.match(assignment)
        invented = campaign_table.get_invented(record)
        general = campaign_table.get_cell(record, accepting.GENERAL_HEADINGS)
        entry = Entry(
            file,
            int(number),
            rows.get(number),
            contributors[number],
            assignment,
            numbered[1] if numbered else "",
            tuple(form_responses.list_names(record)),
            None if invented is None else str(invented),
            isinstance(rows.get(number), str) and accepting.is_general(table.path, number, general),
        )
        entries.append(entry.flag(Cause.UNUSABLE, faults[number]) if number in faults else entry)
    return entries, list(_list_warnings(table, rows, account))


def _list_warnings(table: Table, rows: Mapping[int, Row], account: Account) -> Iterator[str]:
    """Yield what is doubtful about the file and its usable rows, as for a corpus."""
    yield from (f"{table.path}: {warning}" for warning in table.warnings)
    phrases = {key for key, words in account.words.items() if words > account.rows[key]}
    parts = {key for key in phrases if LIKE_REQUEST.search(key) or LIKE_ANSWER.search(key) or key == "input"}
    unread = [
        key.strip()
        for key in sorted((account.prose | parts) - {ASSIGNMENT})
        if not form_responses.find_time(record.get(key) for _, record in table.records)
    ]
    if unread:
        yield (
            f"{table.path}: the text under {list_names(unread)} is not trained on; what is read is the "
            f"{next(iter(account.sources), 'messages')}. To read other columns, name them with --request and --answer"
        )
    yield from (f"{table.path}, {list_rows(numbers)}: {remark}" for remark, numbers in account.remarks.items())
    chats = [(str(table.path), number, row) for number, row in rows.items() if not isinstance(row, str)]
    yield from chat_review.list_campaign_warnings(chats)


def _parse_responses(
    table: Table, contributors: Mapping[int, str | None], account: Account
) -> dict[int, chat_rows.Parsed]:
    """Return the rows that can be trained, without those that are marked as unwanted or were corrected."""
    responses = dict[int, chat_rows.Parsed]()
    assignments = dict[int, tuple[str, str]]()
    for number, record in table.records:
        if _is_open(record, table.agent):
            continue
        if mark := form_responses.explain_mark(record):
            account.remarks[mark].append(number)
            continue
        try:
            parsed = _parse_record(record)
        except ValueError as error:
            account.skip(number, record, str(error))
            continue
        # Prodigy stores its annotator's decision under answer.
        if quote("answer") not in parsed.source and record.get("answer") in ("reject", "ignore"):
            account.remarks[form_responses.describe_mark("answer", record["answer"])].append(number)
            continue
        responses[number] = parsed
        if ASSIGNMENT in record:
            author = form_responses.name_respondent(record, contributors[number])
            assignment = campaign_table.get_assignment(record)
            if campaign_table.is_of_kit(record) or (author and assignment[:1].isdecimal()):
                assignments[number] = author, assignment
    remarks = {number for number in assignments if len(row_format.join(responses[number].content).split()) < MIN_WORDS}
    for number in form_responses.find_corrected(assignments, dict(table.records), remarks):
        account.remarks[form_responses.CORRECTED].append(number)
        del responses[number]
    return responses


def _is_open(record: record_stream.Record, agent: str) -> bool:
    """Whether a row is a kit's assignment in which the member has written nothing."""
    if not (campaign_table.is_of_kit(record) and campaign_table.get_assignment(record).endswith(").")):
        return False
    words = {key: len(str(cell).split()) for key, cell in record.items() if key not in (ASSIGNMENT, agent)}
    has_part = any(words.get(key) for key in (*message_lists.REQUESTS, *message_lists.ANSWERS))
    # A mark such as "to do" in a column of the organiser's is no misplaced chat.
    return not has_part and all(count < kit_sheets.MIN_WORDS for count in words.values())


def _parse_record(record: record_stream.Record) -> chat_rows.Parsed:
    if fault := record.get(chat_tables.FAULT):
        raise ValueError(fault)
    if campaign_table.is_of_kit(record) and not {"request", "answer"} & record.keys():
        raise ValueError("has its text in another column; write it under request and answer")
    parsed = chat_rows.parse(record)
    if isinstance(chat := parsed.content, str):
        return parsed._replace(content=escapes.restore(chat))
    if repeated := [key for key in record if f"{key} (repeated)" in record and quote(key) in parsed.source]:
        raise ValueError(
            f"has the column {quote(repeated[0])} more than once; give each turn a row, with a column conversation_id"
        )
    if len(row_format.join(chat)) > MAX_CHARACTERS:
        raise ValueError(f"has over {MAX_CHARACTERS:,} characters")
    remarks = list(parsed.remarks)
    if "request" in record and (added := [key for key in ("system", "context") if quote(key) in parsed.source]):
        remarks.append(f"the text under {list_names(added)} is trained as a part of the chat")
    chat = _restore(chat, remarks)
    if _CONTROL_CHARACTER.search(row_format.join(chat)):
        raise ValueError("has a control character; type its text again")
    if any(chat_review.is_placeholder(text) for _, text in chat):
        raise ValueError(chat_review.PLACEHOLDER_FAULT)
    if any(chat_review.has_marker(text) for _, text in chat):
        raise ValueError("has the markers of a chat template, which an owner's tokenizer may obey; remove them")
    if chat[-1][0] == "user":
        # Such a message teaches nothing, and some services refuse the whole file for it.
        remarks.append("the last message is a request without an answer, and is left out; check the order")
        chat = chat[: max(place for place, (role, _) in enumerate(chat) if role != "user") + 1]
    return parsed._replace(content=chat, remarks=remarks)


def _restore(chat: Chat, remarks: list[str]) -> Chat:
    """Return a chat as it was typed, and add a remark on its escapes. Raises ValueError if a message is then empty."""
    unescaped = tuple((role, escapes.unescape(text)) for role, text in chat)
    if unescaped != chat and escapes.is_about_code(row_format.join(chat)):
        remarks.append("escapes such as HTML entities are trained as they are, since the chat is about code")
    elif unescaped != chat:
        remarks.append("escapes such as HTML entities are read as the characters for which they stand")
        chat = unescaped
    for role, text in chat:
        if not escapes.is_visible(text):
            raise ValueError(chat_rows.EMPTY_MESSAGE.format(role))
    return tuple((role, escapes.remove_leftovers(text).strip()) for role, text in chat)
