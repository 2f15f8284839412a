"""What the kit in the working folder has asked its members for."""

from __future__ import annotations

import csv
from contextlib import suppress
from pathlib import Path

ASSIGNMENTS, STATE = "assignments.csv", "rounds.json"


def asks_for_plain_rows() -> bool:
    """Whether this folder is a kit of plain rows. Such a kit may name no task."""
    return any("pronoun" in assignment for assignment in read_assignments())


def asks_for_chats() -> bool:
    """Whether this folder is a kit of chats."""
    return Path(STATE).is_file() or any("occasion" in assignment for assignment in read_assignments())


def count_assigned(folder: Path = Path()) -> int:
    """Return the rows of a round's sheets, or 0 outside a kit."""
    return len({(assignment["member"], assignment["row"]) for assignment in read_assignments(folder)})


def read_assignments(folder: Path = Path()) -> list[dict[str, str]]:
    """Return the overview of the first round, or of the round in that folder."""
    # The file is the organiser's overview, so a check must work without it.
    with (
        suppress(OSError, ValueError, csv.Error),
        (folder / ASSIGNMENTS).open(encoding="utf-8-sig", newline="") as file,
    ):
        return [row for row in csv.DictReader(file) if {"member", "row"} <= row.keys()]
    return []
