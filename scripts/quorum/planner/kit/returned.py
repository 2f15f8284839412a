"""A file that a member returned: its own heading and sheet, and the assignments that its rows answer."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from itertools import product
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.campaign import campaign_table
from quorum.campaign.accepting import GENERAL_HEADINGS
from quorum.inputs.readers.kit_rows import ASSIGNMENT
from quorum.inputs.readers.reading import list_rows, quote
from quorum.inputs.readers.submitted_files import FILE_ROW, NoSentencesError, SubmissionError, read_submission
from quorum.inputs.readers.text_column import find_text_column

USUAL: dict[str, Any] = {"text": "text", "agent": "agent", "sheet": "", "header_row": 0}
OF_CHATS = {campaign_table.REQUEST: "", campaign_table.ANSWER: ""}


def load(path: Path, columns: Mapping[str, Any]) -> tuple[campaign_table.Table, dict[str, Any]]:
    """Return a file's records, and the options that read them. As in `read`, those apply that fit the file."""
    usual = USUAL | campaign_table.OPTIONS
    given = {key: value for key, value in columns.items() if value != usual.get(key, value)}
    choices = ((), ("agent",), tuple(OF_CHATS), ("agent", *OF_CHATS), ("sheet", "header_row", "text"), tuple(given))
    error = None
    for kept in dict.fromkeys(tuple(key for key in given if key not in dropped) for dropped in choices):
        chosen, error = {key: given[key] for key in kept}, None
        try:
            table = campaign_table.load(path, chosen)
        except SubmissionError as fault:
            if len(sheets := getattr(fault.__cause__, "likely_sheets", [])) == 1 and not columns.get("sheet"):
                return load(path, {**columns, "sheet": sheets[0]})
            error = fault
            continue
        if table.records or table.is_empty:
            return table, chosen
    if error:  # Without any option, only a file that has chats is refused.
        raise error
    return campaign_table.Table(path), {}


def read_plain(table: campaign_table.Table, columns: Mapping[str, Any]) -> tuple[pd.DataFrame, dict[str, Any]]:
    """As `read`, with an account of the file's other text."""
    try:
        rows, chosen = read(table.path, campaign_table.drop_options(columns))
    except SubmissionError:
        campaign_table.review_plain(table, "text", lambda _: None)
        raise
    if not rows.attrs["is_assigned"] and table.records:
        warnings = rows.attrs["warnings"]
        campaign_table.review_plain(table, chosen["text"], lambda text: warnings.append(_shorten(table, text)))
    return rows, chosen


def _shorten(table: campaign_table.Table, warning: str) -> str:
    """The caller puts the file's name before each warning."""
    return warning.removeprefix(str(table.path)).lstrip(":, ")


def read(path: Path, columns: Mapping[str, Any]) -> tuple[pd.DataFrame, dict[str, Any]]:
    """Return a file's rows, and the options that read them. An option of `columns` applies if the file fits it.

    Raises ValueError, or NoSentencesError for a file without rows.
    """
    errors = []
    for chosen in _list_options(path, USUAL | dict(columns)):
        try:
            rows = read_submission(path, **chosen, with_file_rows=True, with_marks=True, optional=GENERAL_HEADINGS)
        except NoSentencesError:
            if not (chosen["header_row"] or chosen["sheet"]):
                raise
        except SubmissionError as error:
            if len(sheets := getattr(error.__cause__, "likely_sheets", [])) == 1 and columns.get("sheet") != sheets[0]:
                return read(path, {**columns, "sheet": sheets[0]})
            errors.append(error)
        else:
            if chosen["text"] not in (USUAL["text"], columns.get("text")):
                rows.attrs["warnings"].append(f"has no column text, so {quote(chosen['text'])} is read")
            return rows, chosen
    raise errors[-1]


def _list_options(path: Path, given: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the options to try. A heading that is named goes before one that is guessed from the cells."""
    choices = [dict.fromkeys([given[key], usual]) for key, usual in USUAL.items()]
    yield from (dict(zip(USUAL, values, strict=True)) for values in product(*choices))
    for sheet, header_row in product(*choices[2:]):
        if text := find_text_column(path, sheet, header_row):
            yield from (dict(zip(USUAL, (text, agent, sheet, header_row), strict=True)) for agent in choices[1])


def match(rows: pd.DataFrame, warn: Callable[[str], None]) -> pd.Series:
    """Return a key for each row of one member's files. Answers to the same assignment have the same key.

    A row whose assignment was typed over is known by its number, unless rows of its file were deleted or moved.
    """
    repeats = rows.groupby(["file", ASSIGNMENT]).cumcount().astype(str)
    rows = rows.assign(key=(rows[ASSIGNMENT] + "#" + repeats).where(rows[ASSIGNMENT] != ""))
    files = dict(list(rows.groupby("file")))
    whole = max(files.values(), key=lambda own: (own["key"].count(), len(own)))
    places = whole.drop_duplicates(FILE_ROW).set_index(FILE_ROW)["key"]
    first = min(files.values(), key=lambda own: (own["modified"].iloc[0], -len(own)))
    keys = []
    for name, own in files.items():
        numbers, there = own[FILE_ROW], own[FILE_ROW].map(places)
        is_moved = (own["key"].notna() & there.notna() & (own["key"] != there)).any()
        if not is_moved and set(first[FILE_ROW]) <= set(numbers):
            keys.append(own["key"].fillna(there).fillna("row " + numbers.astype(str)))
            continue
        keys.append(own["key"].fillna(f"{name} " + numbers.astype(str)))
        if len(unknown := numbers[own["key"].isna() & own["is_filled"]]):
            warn(
                f"{name}: the assignment is missing in {list_rows(unknown)}, so no earlier text is replaced. If that "
                "is a correction, delete the earlier text"
            )
    return pd.concat(keys)
