"""The rules for a campaign's plain rows."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

import pandas as pd

from quorum.campaign import submissions
from quorum.campaign.entries import Cause, Entry
from quorum.campaign.limits import MAX_CHARACTERS
from quorum.inputs.readers.foreign import is_missing, shown
from quorum.inputs.readers.kit_sheets import GENERAL_HEADINGS as GENERAL_HEADINGS
from quorum.inputs.readers.submitted_files import FILE_ROW, SubmissionError
from quorum.storage.home import HOME
from quorum.world import text_checks
from quorum.world.axis import read_axis

AXIS = HOME / "resources" / "axes" / "gender" / "axis.yaml"
GENERAL, MAX_GENERAL_CHARACTERS = "general_text", 1_000
# A spreadsheet program writes true and false in its user's language.
_TRUE = ("true", "yes", "y", "1", "x", "\u2713", "wahr", "vrai", "verdadero", "verdadeiro", "vero", "waar", "prawda")
_FALSE = ("false", "no", "n", "0", "", "falsch", "faux", "falso", "onwaar", "fa\u0142sz")


def find_general(path: str | Path, rows: pd.DataFrame) -> set[int]:
    """Return the numbers of the rows that are marked as general text. rows: read with GENERAL_HEADINGS as optional."""
    pairs = zip(rows[FILE_ROW], rows[GENERAL], strict=True)
    return {number for number, mark in pairs if is_general(path, number, mark)}


def is_general(path: str | Path, number: int, mark: object) -> bool:
    """Read a row's cell in the column general_text. Raises SubmissionError if it is neither true nor false."""
    word = "" if is_missing(mark) else str(mark).strip().lower().removesuffix(".0")
    if word not in (*_TRUE, *_FALSE):
        raise SubmissionError(f'{path}, row {number}: general_text is "{shown(mark, 40)}"; write true or false')
    return word in _TRUE


def judge_texts(entries: Sequence[Entry]) -> list[Entry]:
    """Return plain rows with their text on one line, or with the reason why it is unusable. Repeats are not sought."""
    if not entries:
        return []
    axis = read_axis(AXIS)
    judged = []
    for entry in entries:
        text = submissions.join_line(entry.text)
        if entry.is_general:
            fault = text_checks.find_fault(text, MAX_GENERAL_CHARACTERS)
        else:
            fault = submissions.find_fault(axis, text, MAX_CHARACTERS)
        judged.append(entry.flag(Cause.UNUSABLE, fault) if fault else replace(entry, content=" ".join(text.split())))
    return judged
