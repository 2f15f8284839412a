"""Read a user's campaign into the table of contributions. A score tells chats from plain rows only here."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.campaign import accepting, campaign_table, chat_campaign, contribution_table, submissions
from quorum.campaign.limits import MAX_CHARACTERS
from quorum.inputs.chat import Row
from quorum.inputs.readers.reading import list_rows
from quorum.inputs.readers.submitted_files import FILE_ROW
from quorum.world.axis import Axis
from quorum.world.task.definition import Task

Warn = Callable[[str], None]


def read(
    axis: Axis,
    source: str | Path | campaign_table.Table,
    columns: Mapping[str, Any],
    task: Task,
    warn: Warn,
    choose_text_column: Callable[[], str] | None = None,
    *,
    is_strict: bool = False,
) -> pd.DataFrame:
    """Return the accepted rows, indexed by their row in the file. Raises ValueError if they are no campaign.

    choose_text_column: is asked for the column of a file of plain rows, in place of columns["text"].
    is_strict: the rows were given in memory, where one that would be left out is an error.
    """
    table = source if isinstance(source, campaign_table.Table) else campaign_table.load(source, columns)
    if table.has_chats:
        return _tabulate(chat_campaign.accept(axis, table, task, warn, is_strict), table.list_contributors())
    chosen = {**columns, "text": choose_text_column()} if choose_text_column else columns
    if is_strict:
        _require_texts(table)
    else:
        campaign_table.review_plain(table, chosen.get("text", "text"), warn)
    return _accept_texts(axis, table.path, campaign_table.drop_options(chosen), task, warn, is_strict)


def _require_texts(table: campaign_table.Table) -> None:
    """Raise ValueError if the column text is missing or may be half of a chat, and TypeError if a cell is no text."""
    records = [record for _, record in table.records]
    if records and not any("text" in record for record in records):
        raise ValueError(f"rows: needs one column text, or request and answer, and has {list(records[0])}; rename one")
    campaign_table.review_plain(table, "text", lambda _: None)  # Its warnings advise flags of the command.
    for number, record in table.records:
        if not isinstance(text := record.get("text"), str):
            raise TypeError(f"campaign must be a sequence of strings, but row {number} is {text!r:.40}; leave it out")


def _accept_texts(
    axis: Axis, path: Path, columns: Mapping[str, Any], task: Task, warn: Warn, is_strict: bool
) -> pd.DataFrame:
    # The table's records lack what only this reader knows: text files, a kit's sheet, and the limits on a file's size.
    given = submissions.read_checked(path, {**columns, "optional": accepting.GENERAL_HEADINGS}, warn)
    given = submissions.join_lines(given)
    accepted, rejections = accepting.validate(axis, given, accepting.find_general(path, given))
    given = given.set_index(FILE_ROW)
    left_out = ""
    if len(rejections) and is_strict:
        first = rejections.index[0]
        raise ValueError(
            f"row {first} cannot be scored ({rejections['reason'][first]}): {given['text'][first]!r:.80}. "
            f"Correct or remove {list_rows(rejections.index.to_series())}. A row needs a pronoun, and may have "
            f"{MAX_CHARACTERS} characters, unless the column general_text marks it"
        )
    if len(rejections):
        left_out = f"{len(rejections):,} of {len(given):,} rows are left out ({submissions.reasons(rejections)})"
    accepting.require_campaign(path, accepted, left_out)
    texts = accepting.drop_copies(path, accepted, warn, task)
    if left_out:
        warn(
            f"{path}: {left_out}. A sentence needs a pronoun, and may have {MAX_CHARACTERS} characters, unless the "
            "column general_text marks it"
        )
    return _tabulate(texts, given["agent"].to_dict())


def _tabulate(rows: Mapping[int, Row], contributors: Mapping[int, object]) -> pd.DataFrame:
    names = [campaign_table.name_contributor(contributors.get(number)) for number in rows]
    return contribution_table.tabulate(list(rows.values()), names).set_axis(list(rows))
