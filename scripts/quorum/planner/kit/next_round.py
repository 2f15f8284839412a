"""The sheets of a kit's further round, which ask for exactly the characters that are missing."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from quorum.planner.kit import acceptance, chat_kit, kit_state, kit_writing, measured
from quorum.planner.kit.kit_state import KitState
from quorum.planner.kit.standing import Standing
from quorum.storage import files
from quorum.tools.compose import cast_changes
from quorum.workflow.chain import stored_kit


class Round(NamedTuple):
    """folder: None if no chat is missing. shares: each sheet's chats. left: the missing ones that did not fit.

    restored: the missing ones that the group has already, because an earlier target dropped them.
    """

    folder: Path | None
    shares: list[int]
    left: int
    restored: int


def write(standing: Standing, members: int, rows_each: int, send_to: str) -> Round:
    """Write the next round into the kit in the working folder, and store its target. Raises ValueError."""
    state = kit_state.read() or KitState(
        standing.planned, "", 1, stored_kit.count_members(), stored_kit.count_assigned()
    )
    if not any(standing.changes):
        raise ValueError("the kept chats have the whole cast, so there is nothing to ask for; see: quorum check")
    task = standing.campaign.task
    campaign = acceptance.retarget(standing.campaign, standing.target, measured.rank_scored_rows())
    missing = cast_changes.compare(task, replace(standing, campaign=campaign).roles, standing.target).missing
    restored = len(standing.changes.missing) - len(missing)
    kept_hash = measured.hash_chats(campaign.rows)
    asked = state.asked if (state.kept_hash, state.target) == (kept_hash, standing.target) else 0
    if missing and asked >= len(missing):
        raise ValueError(f"round_{state.rounds} asks for the missing chats already; hand out its sheets")
    state = replace(state, target=standing.target, send_to=send_to or state.send_to, kept_hash=kept_hash, asked=asked)
    if not missing:
        kit_state.write(state, Path())
        return Round(None, [], 0, restored)

    roles = missing[asked : asked + members * rows_each]
    shares = kit_writing.divide(len(roles), members, first=state.sheets + 1)
    number = state.rounds + 1
    while Path(f"round_{number}").exists():
        number += 1
    folder = Path(f"round_{number}")
    assignments = chat_kit.assign(roles, state.target, shares, earlier=state.assignments)
    with files.workspace(folder) as scratch:
        (scratch / folder / "members").mkdir(parents=True)
        kit_writing.write_chat_sheets(scratch / folder, standing.evidence.task, assignments, state.send_to)
        (scratch / folder).rename(folder)
    state = replace(state, sheets=state.sheets + len(shares), assignments=state.assignments + len(roles))
    kit_state.write(replace(state, rounds=number, asked=asked + len(roles)), Path())
    return Round(folder, list(shares.values()), len(missing) - asked - len(roles), restored)
