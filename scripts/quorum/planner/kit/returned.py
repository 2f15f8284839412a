"""A file that a member returned: its own heading and sheet, and the assignments that its rows answer."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from itertools import product
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.campaign import campaign_reader, campaign_table
from quorum.campaign.campaign_reader import USUAL as USUAL
from quorum.inputs.readers.kit_rows import ASSIGNMENT
from quorum.inputs.readers.reading import list_rows, quote
from quorum.inputs.readers.submitted_files import FILE_ROW, NoSentencesError, SubmissionError
from quorum.inputs.readers.text_column import choose_text_column
from quorum.inputs.readers.user_file import UserFile

OF_CHATS = {campaign_table.REQUEST: "", campaign_table.ANSWER: ""}


@dataclass(frozen=True)
class Returned:
    """options: those that read the file. rows, warnings: of `campaign_reader.select_plain`, if it has plain rows."""

    table: campaign_table.Table
    options: Mapping[str, Any]
    rows: pd.DataFrame | None = None
    warnings: list[str] = field(default_factory=list)


def read(path: Path, columns: Mapping[str, Any]) -> Returned:
    """Read a file with those options of `columns` that fit it. Raises ValueError."""
    file = UserFile(path)
    errors = []
    unnamed = []
    for options in _list_options(columns):
        try:
            table, options = _load(file, options)
            if table.has_chats:
                return Returned(table, options)
            if not options[campaign_table.REQUEST]:
                unnamed += [(table, options)] if options["text"] == USUAL["text"] else []
                return _select(table, options)
        except SubmissionError as error:
            errors.append(error)
    # A heading that is named goes before one that is guessed from the cells.
    for table, options in unnamed:
        if text := choose_text_column(table.parsed, options["header_row"]):
            try:
                guessed = _select(table, options | {"text": text})
            except SubmissionError as error:
                errors.append(error)
                continue
            guessed.warnings.append(f"{path}: has no column text, so {quote(text)} is read")
            return guessed
    if isinstance(errors[-1], NoSentencesError):
        return Returned(campaign_table.Table(path), {})
    raise errors[-1]


def _list_options(columns: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the options to try: first all that are given, and last none."""
    usual = USUAL | OF_CHATS
    given = usual | dict(columns)
    groups = (tuple(OF_CHATS), ("text",), ("sheet",), ("header_row",), ("agent",))
    choices = [[(), keys] if any(given[key] != usual[key] for key in keys) else [()] for keys in groups]
    for dropped in product(*choices):
        yield given | {key: usual[key] for keys in dropped for key in keys}


def _load(file: UserFile, options: dict[str, Any]) -> tuple[campaign_table.Table, dict[str, Any]]:
    """As `campaign_table.load`, from the only sheet that has the expected heading."""
    try:
        return campaign_table.load(file, options), options
    except SubmissionError as error:
        if len(sheets := getattr(error.__cause__, "likely_sheets", [])) != 1:
            raise
        return _load(file, options | {"sheet": sheets[0]})


def _select(table: campaign_table.Table, options: Mapping[str, Any]) -> Returned:
    try:
        return Returned(table, options, *campaign_reader.select_plain(table, campaign_table.drop_options(options)))
    except NoSentencesError:
        if not table.records and (options["sheet"] or options["header_row"]):
            raise
        return Returned(table, options)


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
