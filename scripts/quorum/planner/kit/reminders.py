"""Which of a kit's sheets have come back, and whom the organiser has to remind."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from itertools import groupby
from typing import NamedTuple

from quorum.campaign.entries import Campaign, Cause, Entry
from quorum.planner.kit import sheets
from quorum.workflow.chain import stored_kit

_NUMBER = re.compile(r"(?i)member[ _-]?([0-9]{1,9})")
_MIN_RANGE = 3


class Reminder(NamedTuple):
    """total: the sheets that have this reason. names: each is one sheet, or a range of them."""

    reason: str
    total: int
    names: list[str]


class Returns(NamedTuple):
    """returned: the sheets with at least one chat. other_files: those with chats that belong to no sheet."""

    handed_out: int
    returned: int
    other_files: int
    reminders: list[Reminder]


def count_returns(campaign: Campaign) -> Returns | None:
    """Compare a folder with the sheets of the kit in the working folder. Returns None without either."""
    submission = campaign.submission
    names = {sheets.read_number(name): name for name in sheets.list_sheets()}
    if not (names and submission.is_folder and stored_kit.asks_for_chats()):
        return None
    assignments = [row for folder in sheets.list_rounds().values() for row in stored_kit.read_assignments(folder)]
    assigned = Counter(row["member"] for row in assignments)
    entries = _group_by_sheet(campaign.entries, names, assignments)
    other_files = {entry.file for entry in entries.pop("", [])}

    # Only its name tells to which sheet a file without chats belongs.
    files = set(submission.files) - {entry.file for entry in campaign.entries}
    arrived = {_find_sheet(file, names) for file in files}
    unreadable = {_find_sheet(file, names) for file in files if any(file in error for error in submission.unreadable)}
    waiting = [name for name in names.values() if name not in entries]
    answered = {name: len(entries[name]) for name in names.values() if name in entries}
    faulty = {name: sum(entry.cause not in (None, Cause.SURPLUS) for entry in entries[name]) for name in answered}
    absent = [name for name in waiting if name not in arrived]
    others = {
        "Returned unfilled": [name for name in waiting if name in arrived - unreadable],
        "Unreadable": [name for name in waiting if name in unreadable],
        "Partly filled": [f"{name} ({n} of {assigned[name]})" for name, n in answered.items() if n < assigned[name]],
        "With chats to rewrite": [f"{name} ({n} of {answered[name]})" for name, n in faulty.items() if n],
    }
    reminders = [Reminder("Not returned", len(absent), list(_shorten(absent)))]
    reminders += [Reminder(reason, len(listed), listed) for reason, listed in others.items()]
    return Returns(len(names), len(answered), len(other_files), [reminder for reminder in reminders if reminder.names])


def _group_by_sheet(
    entries: Sequence[Entry], names: Mapping[int, str], assignments: Sequence[Mapping[str, str]]
) -> dict[str, list[Entry]]:
    """Members rename their files and type over the column agent, so the words of the assignment go first."""
    by_row = defaultdict(list)
    for row in assignments:
        if row["member"] in names.values() and row.get("occasion") and row.get("characters"):
            by_row[row["row"]].append(row)

    @cache
    def find_owners(key: str, cell: str) -> set[str]:
        # The heading is the sheet's first row.
        candidates = by_row[str(int(key) + 1)] if re.fullmatch(r"[0-9]{1,9}", key) else []
        return {row["member"] for row in candidates if row["occasion"] in cell and row["characters"] in cell}

    grouped = defaultdict(list)
    for entry in entries:
        owners = find_owners(entry.assignment_key, entry.assignment)
        named = _find_sheet(entry.file, names) or _find_sheet(entry.contributor or "", names)
        grouped[min(owners) if owners and named not in owners else named].append(entry)
    return dict(grouped)


def _find_sheet(label: str, names: Mapping[int, str]) -> str:
    numbers = _NUMBER.findall(label)
    return names.get(int(numbers[-1]), "") if numbers else ""


def _shorten(names: Sequence[str]) -> Iterator[str]:
    for _, pairs in groupby(enumerate(names), key=lambda pair: sheets.read_number(pair[1]) - pair[0]):
        run = [name for _, name in pairs]
        yield from [f"{run[0]} to {run[-1]}"] if len(run) >= _MIN_RANGE else run
