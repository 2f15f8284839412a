"""The sheets that the kit in the working folder has handed out. The rounds' folders are the record of them."""

from __future__ import annotations

import re
from pathlib import Path

from quorum.workflow.chain import stored_kit

_ROUND, _SHEET = re.compile(r"round_([0-9]{1,9})"), re.compile(r"member_([0-9]{1,9})")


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
    """Return the number in a sheet's name."""
    return int(sheet.removeprefix("member_"))
