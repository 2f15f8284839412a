"""A member's file of chats, in the form in which a folder's files are combined."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.benchmark import _accepting, _campaign_reader, _chat_campaign, _rows
from quorum.benchmark.campaign import returned
from quorum.readers.kit_rows import ASSIGNMENT, INVENTED
from quorum.readers.submitted_files import FILE_ROW, NoSentencesError, SubmissionError

MESSAGES = "messages"
USUAL = {_chat_campaign.REQUEST: "", _chat_campaign.ANSWER: ""}


def load(path: Path, columns: Mapping[str, Any]) -> tuple[_chat_campaign.Table, dict[str, Any]]:
    """Return a file's records, and the options that read them. As in `returned.read`, those apply that fit the file."""
    errors = []
    for dropped in ((), ("agent",), tuple(USUAL), ("agent", *USUAL), ("sheet", "header_row", "text"), tuple(columns)):
        chosen = {key: value for key, value in columns.items() if key not in dropped}
        if dropped and all(columns.get(key) in (None, (returned.USUAL | USUAL).get(key)) for key in dropped):
            continue
        try:
            table = _chat_campaign.load(path, chosen)
        except SubmissionError as error:
            if len(sheets := getattr(error.__cause__, "likely_sheets", [])) == 1 and not columns.get("sheet"):
                return load(path, {**columns, "sheet": sheets[0]})
            errors.append(error)
            continue
        if table.has_chats or table.records or table.is_empty:
            return table, chosen
    # Without a named column, only a file that has chats is refused.
    if errors and not any(columns.get(key) for key in USUAL):
        raise errors[0]
    return _chat_campaign.Table(path), {}


def read_plain(table: _chat_campaign.Table, columns: Mapping[str, Any]) -> tuple[pd.DataFrame, dict[str, Any]]:
    """As `returned.read`, with an account of the file's other text."""
    try:
        rows, chosen = returned.read(table.path, {key: columns[key] for key in columns.keys() - USUAL.keys()})
    except SubmissionError:
        _campaign_reader.review_plain(table, "text", lambda _: None)
        raise
    if not rows.attrs["is_assigned"] and table.records:
        warnings = rows.attrs["warnings"]
        _campaign_reader.review_plain(table, chosen["text"], lambda text: warnings.append(_shorten(table, text)))
    return rows, chosen


def tabulate(table: _chat_campaign.Table, reject: Callable[[int, str], None]) -> pd.DataFrame:
    """Return the usable rows with the columns of `returned.read`, and MESSAGES. reject: gets each other row."""
    rows, account = _chat_campaign.parse(None, table)
    if not account.count:
        raise NoSentencesError(f"{table.path}: has no chats")
    for reason, numbers in account.skipped.items():
        for number in numbers:
            reject(number, reason)
    records, contributors = dict(table.records), table.list_contributors()
    assignments = [str(records[number].get(_chat_campaign.ASSIGNMENT, "")) for number in rows]
    numbered = [match[1] if (match := re.match(r"(\d+)\. ", text)) else "" for text in assignments]
    columns = {
        "text": list(map(_rows.join, rows.values())),
        MESSAGES: [None if isinstance(row, str) else _rows.dump(row) for row in rows.values()],
        "agent": [contributors[number] for number in rows],
        INVENTED: [records[number].get(INVENTED) for number in rows],
        _accepting.GENERAL: [_chat_campaign.is_general(table, number, records[number]) for number in rows],
        FILE_ROW: list(rows),
        ASSIGNMENT: numbered,
        # Among a kit's columns, this one is what the member was asked for.
        "request": assignments,
        "is_margin": False,
    }
    frame = pd.DataFrame(columns, dtype=object).astype({FILE_ROW: int})
    warnings = [
        *filter(None, [_chat_campaign.describe_skipped(account)]),
        *_chat_campaign.list_warnings(table, rows, account),
    ]
    frame.attrs = {"warnings": [_shorten(table, text) for text in warnings], "is_assigned": any(numbered)}
    return frame


def _shorten(table: _chat_campaign.Table, warning: str) -> str:
    """The caller puts the file's name before each warning."""
    return warning.removeprefix(str(table.path)).lstrip(":, ")
