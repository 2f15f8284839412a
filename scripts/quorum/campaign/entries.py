"""A campaign as a value. Readers return a `Submission`, and `planner/kit/acceptance` turns it into a `Campaign`."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from functools import cached_property
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.campaign import contribution_table, row_format
from quorum.inputs.chat import Chat, Row
from quorum.inputs.readers.foreign import shown
from quorum.inputs.readers.kit_sheets import MAX_DIGITS
from quorum.inputs.readers.reading import list_rows
from quorum.world.task.definition import Task, hash_json

KEEP, FIX, DROP = "keep", "fix", "drop"
_SHOWN_CHARACTERS = 400
_LISTED_FILES = 5


class Cause(StrEnum):
    """Why a row is not kept."""

    UNUSABLE = "unusable"
    PERSONAL = "personal"
    COPY = "copy"
    """Of a text with which the model is tested."""
    GUIDE = "guide"
    REPEAT = "repeat"
    SURPLUS = "surplus"


@dataclass(frozen=True, slots=True)
class Entry:
    """One row of a file.

    Attributes:
        file: Its path within the folder, or "" if a single file was read.
        row: The number that an editor shows.
        content: The chat or the text, or None if the row cannot be read as either.
        assignment: What a kit asked for, in the sheet's words.
        assignment_key: What tells that assignment from the sheet's others, which is usually its number.
        respondent: The name and the address that a form has recorded.
        invented: The cell of that column, or None without one.
        masked: What may be shown in place of the content, if that is personal or no text.
        original: The text of the tests that it copies.
    """

    file: str
    row: int
    content: Row | None
    contributor: str | None = None
    assignment: str = ""
    assignment_key: str = ""
    respondent: tuple[str, ...] = ()
    invented: str | None = None
    is_general: bool = False
    cause: Cause | None = None
    reasons: tuple[str, ...] = ()
    masked: str = ""
    original: str = ""

    @property
    def decision(self) -> str:
        """KEEP, FIX if its writer can correct the row, or DROP."""
        return KEEP if self.cause is None else DROP if self.cause in (Cause.REPEAT, Cause.SURPLUS) else FIX

    @property
    def reason(self) -> str:
        """All reasons in one line."""
        return ". Also, ".join(self.reasons)

    @property
    def is_personal(self) -> bool:
        """Whether the row may hold a personal detail."""
        return self.cause is Cause.PERSONAL

    @property
    def chat(self) -> Chat:
        """The messages, of which a text has none."""
        return self.content if isinstance(self.content, tuple) else ()

    @property
    def text(self) -> str:
        """All text of the row."""
        return row_format.join(self.content or "")

    @property
    def line(self) -> str:
        """That text on one line, with a bar between the messages."""
        return " ".join((" | ".join(message for _, message in self.chat) or self.text).split())

    @property
    def excerpt(self) -> str:
        """What a page or a table may show of the row."""
        return shown(self.masked or self.line, _SHOWN_CHARACTERS)

    @property
    def place(self) -> str:
        """The row as its writer finds it."""
        return _name_rows([self])

    def flag(self, cause: Cause, *reasons: str) -> Entry:
        """Return the row with this decision."""
        return replace(self, cause=cause, reasons=reasons)


@dataclass(frozen=True)
class Submission:
    """The rows of a file, of a folder, or of a list in memory. Only those that cannot be read have a cause.

    Attributes:
        path: As the user named it. For rows in memory, it is only a label in messages.
        columns: The options with which it was read.
        warnings: Each begins with its file.
        description: Lines on how a single file of plain rows was read.
        files: Those of a folder, also if they have no rows.
        unreadable: The error of each file that was set aside.
        stamp: The state of its files before they were read, or "" if no command follows them.
    """

    path: Path
    entries: tuple[Entry, ...]
    has_chats: bool
    columns: Mapping[str, Any] = field(default_factory=dict)
    warnings: tuple[str, ...] = ()
    description: tuple[str, ...] = ()
    is_folder: bool = False
    files: tuple[str, ...] = ()
    unreadable: tuple[str, ...] = ()
    stamp: str = ""


@dataclass(frozen=True)
class Campaign:
    """A submission with the decision on each row. Commands present it, and decide nothing again."""

    submission: Submission
    task: Task
    entries: tuple[Entry, ...]

    @cached_property
    def kept(self) -> tuple[Entry, ...]:
        """The rows that are scored and sent."""
        return tuple(entry for entry in self.entries if entry.cause is None)

    @cached_property
    def flagged(self) -> tuple[Entry, ...]:
        """The other rows: those with a personal detail, then those to fix, then the dropped ones."""
        others = (entry for entry in self.entries if entry.cause)
        return tuple(sorted(others, key=lambda entry: (not entry.is_personal, entry.decision == DROP)))

    @cached_property
    def rows(self) -> list[Row]:
        """The content of the kept rows."""
        return [entry.content or "" for entry in self.kept]

    @cached_property
    def identity(self) -> str:
        """A hash of the kept rows, in their order."""
        return hash_json(list(map(contribution_table.identify, self.rows)))[:16]

    def tabulate(self) -> pd.DataFrame:
        """Return the kept rows as the table task_contributions."""
        return contribution_table.tabulate(self.rows, [entry.contributor for entry in self.kept])


def _name_rows(entries: Sequence[Entry]) -> str:
    """All are of one file. A kit's sheet numbers its assignments, and a member goes by those numbers."""
    place = list_rows([entry.row for entry in entries])
    keys = [entry.assignment_key for entry in entries]
    if all(key.isdecimal() and len(key) <= MAX_DIGITS for key in keys):
        place = f"{list_rows(map(int, keys)).replace('row', 'assignment')} in {place}"
    return f"{place} of {shown(entries[0].file)}" if entries[0].file else place


def list_places(entries: Iterable[Entry]) -> str:
    """Return a phrase such as: rows 2 and 3 of ana.csv, row 5 of ben.csv."""
    entries_by_file = defaultdict(list)
    for entry in entries:
        entries_by_file[entry.file].append(entry)
    places = list(map(_name_rows, entries_by_file.values()))
    rest = [f"and rows of {len(places) - _LISTED_FILES:,} more files"] if len(places) > _LISTED_FILES else []
    return ", ".join([*places[:_LISTED_FILES], *rest])
