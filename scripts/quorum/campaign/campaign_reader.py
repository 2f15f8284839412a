"""Read one file of a campaign, or its rows in memory, into a `Submission`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.campaign import accepting, campaign_table, chat_campaign, submissions
from quorum.campaign.campaign_table import Table
from quorum.campaign.entries import Cause, Entry, Submission
from quorum.campaign.row_format import GivenRow
from quorum.inputs.readers.foreign import is_missing, shown
from quorum.inputs.readers.kit_rows import ASSIGNMENT, INVENTED
from quorum.inputs.readers.submitted_files import FILE_ROW, SubmissionError, read_submission
from quorum.inputs.readers.text_column import choose_text_column
from quorum.world import text_checks

USUAL: dict[str, Any] = {"text": "text", "agent": "agent", "sheet": "", "header_row": 0}


def read(path: Path, columns: Mapping[str, Any], max_chats: int | None = None) -> Submission:
    """Return a file's rows. Raises ValueError that names the file.

    columns: as for `campaign_table.load`. max_chats: a file with more is refused before its chats are parsed.
    """
    table = campaign_table.load(path, columns)
    if table.has_chats:
        require_size(path, len(table.records), max_chats)
        return _convert(table, columns)
    chosen = USUAL | campaign_table.drop_options(columns)
    if not table.is_named:
        chosen["text"] = choose_text_column(table.parsed, chosen["header_row"]) or "text"
    rows, warnings = select_plain(table, chosen)
    submissions.warn_of_senders(rows["agent"], path, warnings.append)
    return Submission(path, tuple(list_plain(path, rows)), False, chosen, tuple(warnings), tuple(rows.attrs["read"]))


def select_plain(table: Table, columns: Mapping[str, Any]) -> tuple[pd.DataFrame, list[str]]:
    """Return `read_submission` of a table without chats, and the warnings. Raises SubmissionError."""
    warnings: list[str] = []
    try:
        rows = read_submission(
            table.parsed, **columns, with_file_rows=True, with_marks=True, optional=accepting.GENERAL_HEADINGS
        )
    except SubmissionError:
        campaign_table.review_plain(table, columns["text"], warnings.append)  # It may know the cause better.
        raise
    if not rows.attrs["is_assigned"]:  # The reader of a kit's sheet accounts for its other columns.
        campaign_table.review_plain(table, columns["text"], warnings.append)
    return rows, warnings + [f"{table.path}: {warning}" for warning in rows.attrs["warnings"]]


def from_rows(rows: Sequence[GivenRow], label: str = "rows") -> Submission:
    """As `read`, for rows in memory. Raises TypeError if a plain row is no text."""
    table = campaign_table.from_rows(rows, Path(label))
    if not table.has_chats:
        _require_texts(table)
    return _convert(table, {})


def require_size(path: Path, chats: int, max_chats: int | None) -> None:
    """Raise SubmissionError if a file or a folder has too many chats."""
    if max_chats and chats > max_chats:
        raise SubmissionError(
            f"{path}: has at least {chats:,} rows, and the check takes at most {max_chats:,} chats; split it, or keep "
            "the chats that you mean to send"
        )


def list_plain(path: Path, rows: pd.DataFrame, file: str = "") -> Iterator[Entry]:
    """Yield an entry for each row of `read_submission`."""
    general = accepting.find_general(path, rows)
    marks = rows.reindex(columns=["request", ASSIGNMENT], fill_value="")
    columns = (rows[FILE_ROW], rows["text"], rows["agent"], rows[INVENTED], marks["request"], marks[ASSIGNMENT])
    for number, text, agent, invented, assignment, key in zip(*(column.tolist() for column in columns), strict=True):
        entry = Entry(
            file,
            number,
            text if isinstance(text, str) else None,
            campaign_table.name_contributor(agent),
            assignment,
            key,
            invented=None if is_missing(invented) else str(invented),
            is_general=number in general,
            masked="" if isinstance(text, str) else shown(text),
        )
        yield entry if isinstance(text, str) else entry.flag(Cause.UNUSABLE, text_checks.find_fault(text))


def _convert(table: Table, columns: Mapping[str, Any]) -> Submission:
    entries, warnings = chat_campaign.parse(table)
    return Submission(table.path, tuple(entries), table.has_chats, columns, tuple(warnings))


def _require_texts(table: Table) -> None:
    """Raise ValueError if the column text is missing or may be half of a chat, and TypeError if a cell is no text."""
    records = [record for _, record in table.records]
    if records and not any("text" in record for record in records):
        raise ValueError(
            f"{table.path}: needs one column text, or request and answer, and has {list(records[0])}; rename one"
        )
    campaign_table.review_plain(table, "text", lambda _: None)  # Its warnings advise flags of the command.
    for number, record in table.records:
        if not isinstance(text := record.get("text"), str):
            raise TypeError(f"campaign must be a sequence of strings, but row {number} is {text!r:.40}; leave it out")
