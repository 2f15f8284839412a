"""The sheets that the kit in the working folder has handed out. The rounds' folders are the record of them."""

from __future__ import annotations

import re
from collections import defaultdict
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

import openpyxl

from quorum.campaign.entries import Submission
from quorum.planner.kit import chat_kit
from quorum.workflow.chain import stored_kit

_ROUND = re.compile(r"round_([1-9][0-9]{0,2})")
_SHEET = re.compile(r"member_([0-9]{1,5})")


class OpenSheet(NamedTuple):
    """folder: that of its round. cells: its assignments."""

    folder: Path
    name: str
    cells: list[str]


def list_rounds() -> dict[int, Path]:
    """Return each round's folder by its number, in order. The first round is in the kit's own folder."""
    later = {int(match[1]): path for path in Path().glob("round_*") if (match := _ROUND.fullmatch(path.name))}
    return dict(sorted((later | {1: Path()}).items()))


def list_sheets() -> list[str]:
    """Return the names of all rounds' sheets, such as member_03, in the order of their numbers."""
    names = set()
    for folder in list_rounds().values():
        # An organiser may have moved the sheets away, or deleted the overview.
        names |= {path.stem for path in folder.glob("members/*.xlsx")}
        names |= {assignment["member"] or "" for assignment in stored_kit.read_assignments(folder)}
    return sorted(filter(_SHEET.fullmatch, names), key=lambda name: (read_number(name), name))


def read_number(sheet: str) -> int:
    """Return the number in a sheet's name, or 0 for any other name."""
    return int(match[1]) if (match := _SHEET.fullmatch(sheet)) else 0


def list_open(submission: Submission) -> list[OpenSheet]:
    """Return the sheets of the further rounds that are not back. Those of the first round count as lost."""
    senders = list_senders(submission)
    # A member may have renamed the file, and replaced the sheet's name in it.
    answered = {entry.assignment for entry in submission.entries if not read_number(entry.contributor or "")}
    return [
        OpenSheet(folder, name, cells)
        for folder in list(list_rounds().values())[1:]
        for name, cells in sorted(_read_cells(folder).items())
        if name not in senders and answered.isdisjoint(cells)
    ]


def list_senders(submission: Submission) -> set[str]:
    """Return the contributors and the files' stems, among which are the names of the returned sheets."""
    return {entry.contributor or "" for entry in submission.entries} | {Path(file).stem for file in submission.files}


def _read_cells(folder: Path) -> dict[str, list[str]]:
    """Return the assignments of a round's sheets, from the overview or else from the sheets themselves."""
    cells = defaultdict(list)
    for row in stored_kit.read_assignments(folder):
        with suppress(KeyError, TypeError, ValueError):
            cell = chat_kit.CELL.format(int(row["row"]) - 1, row["occasion"], row["characters"])
            cells[row["member"]].append(cell)
    for path in folder.glob("members/*.xlsx"):
        if path.stem not in cells and read_number(path.stem):
            with suppress(Exception):  # openpyxl has no one error for a damaged file, which no member can fill in.
                rows = openpyxl.load_workbook(path).worksheets[0].iter_rows(min_row=2, values_only=True)
                cells[path.stem] = [str(row[1]) for row in rows]
    return cells
