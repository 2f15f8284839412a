"""The sheets of a kit's further round, which ask for exactly the characters that are missing."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from quorum.planner.kit import acceptance, chat_kit, kit_state, kit_writing, measured, sheets
from quorum.planner.kit.kit_state import KitState
from quorum.planner.kit.standing import Standing
from quorum.storage import files
from quorum.tools.compose import cast_changes
from quorum.tools.compose.casting import Role
from quorum.workflow.chain import stored_kit

_LISTED_SHEETS = 10
_MAX_RETURNED_NUMBER = 10_000
"""A member's typing error must not use up the sheets' numbers."""


class Round(NamedTuple):
    """folder: None if no chat is missing. shares: each sheet's chats. left: the missing ones that did not fit.

    restored: the missing ones that the group has already, because an earlier target dropped them. awaited: the
    sentence on the open sheets that ask for some of the others, or "".
    """

    folder: Path | None
    shares: list[int]
    left: int
    restored: int
    awaited: str


def write(standing: Standing, members: int, rows_each: int, send_to: str) -> Round:
    """Write the next round into the kit in the working folder, and store its target. Raises ValueError or OSError."""
    if not any(standing.changes):
        raise ValueError("the kept chats have the whole cast, so there is nothing to ask for; see: quorum check")
    task, target = standing.campaign.task, standing.target
    campaign = acceptance.retarget(standing.campaign, target, measured.rank_scored_rows())
    present = replace(standing, campaign=campaign).roles
    missing = cast_changes.compare(task, present, target).missing
    restored = len(standing.changes.missing) - len(missing)

    open_sheets = sheets.list_open(campaign.submission)
    expected = [
        Role(asked.profession, asked.gender, asked.is_named, bool(asked.has_title))
        for sheet in open_sheets
        for cell in sheet.cells
        for asked in chat_kit.read_assignment(task, cell)
    ]
    unasked = cast_changes.compare(task, [*present, *expected], target).missing
    awaited = _describe_open(open_sheets, len(missing) - len(unasked)) if len(unasked) < len(missing) else ""

    earlier = _read_state(standing)
    state = replace(earlier, target=target, send_to=send_to or earlier.send_to)
    if not unasked:
        if awaited and state == earlier:
            raise ValueError(f"no new round is needed. {awaited}")
        kit_state.write(state, Path())
        return Round(None, [], 0, restored, awaited)

    roles = unasked[: members * rows_each]
    shares = kit_writing.divide(len(roles), members, first=state.sheets + 1)
    assignments = chat_kit.assign(roles, target, shares, earlier=state.assignments)
    state = KitState(
        target, state.send_to, state.rounds + 1, state.sheets + len(shares), state.assignments + len(roles)
    )
    folder = Path(f"round_{state.rounds}")
    with files.new_folder(folder) as staged:
        (staged / "members").mkdir()
        kit_writing.write_chat_sheets(staged, standing.evidence.task, assignments, state.send_to)
        # A kill after this skips some numbers. In the other order, it would leave sheets whose chats get dropped.
        kit_state.write(state, Path())
    return Round(folder, list(shares.values()), len(unasked) - len(roles), restored, awaited)


def _read_state(standing: Standing) -> KitState:
    """Return the stored state with the highest numbers in use, since it or a round's folder may have been deleted."""
    stored = kit_state.read() or KitState(standing.planned, "", 1, 0, 0)
    rounds = sheets.list_rounds()
    returned = map(sheets.read_number, sheets.list_senders(standing.campaign.submission))
    numbers = [*map(sheets.read_number, sheets.list_sheets()), *(n for n in returned if n <= _MAX_RETURNED_NUMBER)]
    return replace(
        stored,
        rounds=max([stored.rounds, *rounds]),
        sheets=max([stored.sheets, *numbers]),
        assignments=max(stored.assignments, sum(map(stored_kit.count_assigned, rounds.values()))),
    )


def _describe_open(open_sheets: list[sheets.OpenSheet], chats: int) -> str:
    names = [f"{sheet.name} of {sheet.folder}" for sheet in open_sheets]
    if len(names) > _LISTED_SHEETS:
        names[_LISTED_SHEETS:] = [f"and {len(names) - _LISTED_SHEETS:,} more"]
    return (
        f"Sheets that are not back ask for {chats:,} of the missing chats already: {', '.join(names)}. Wait for them, "
        "or give them to other members."
    )
