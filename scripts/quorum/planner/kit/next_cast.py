"""The cast that a group aims at, before and after an estimate, and the way there in words."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from quorum.inputs.chat import Row
from quorum.planner.kit import cast_reading, kit_state
from quorum.planner.kit.readiness import MIN_DOSE
from quorum.tools.compose import balancing, cast_changes
from quorum.tools.compose.casting import Cast, Role
from quorum.tools.estimate.estimation import Estimation
from quorum.workflow.chain import best_results, stored_kit
from quorum.world.task.definition import Task

ROWS_EACH = 10
_LISTED = 6


def find_target(evidence: best_results.Evidence, model: cast_reading.Model) -> Cast:
    """Return the cast of the last round of the kit in this folder, or else that of the followed campaign."""
    if state := kit_state.read():
        return state.target
    size = cast_changes.count_chats(model.cast)
    return cast_changes.resize(model.cast, min(evidence.kit_size or size, size))


def adjust(roles: Sequence[Role], target: Cast, estimation: Estimation) -> Cast | None:
    """Return the target after an estimate of these characters, by the rule of composing, or None to keep it.

    The estimate of an incomplete campaign changes nothing, because the missing chats would change it.
    """
    if len(roles) < MIN_DOSE * cast_changes.count_chats(target):
        return None
    task = estimation.task
    present = cast_changes.count_cast(task, roles, like=target)
    adjusted = balancing.adjust(present, estimation.campaign, task, balancing.count_named(target))
    if replace(adjusted, female_pronouns=present.female_pronouns) == present:
        return None
    return replace(adjusted, female_pronouns=min(max(adjusted.female_pronouns, 0), 1))


def describe_changes(task: Task, roles: Sequence[Role], target: Cast) -> list[str]:
    """Return a sentence on what is missing, and one on what is too many."""
    missing, surplus = cast_changes.compare(task, roles, target)
    parts = (("Missing", missing, "more"), ("Too many", [roles[place] for place in surplus], "fewer"))
    sentences = []
    for label, changed, word in parts:
        phrases = cast_changes.describe(changed, word)
        if len(phrases) > 2 * _LISTED:
            rest = sum(int(phrase.partition(" ")[0]) for phrase in phrases[_LISTED:])
            phrases[_LISTED:] = [f"and {rest:,} in other roles"]
        if phrases:
            chats = "1 chat" if len(changed) == 1 else f"{len(changed):,} chats"
            sentences.append(f"{label}: {chats}. The cast needs {', '.join(phrases)}.")
    return sentences


def ask_for_round(missing: int) -> list[str]:
    """Return the command that writes a kit's next round."""
    return ["quorum", "kit", ".", "--members", str(max(1, math.ceil(missing / ROWS_EACH)))]


def advise(estimation: Estimation, rows: Sequence[Row], config: Mapping[str, Any] | None = None) -> str:
    """Return the next step after an estimate of these rows, by job and gender if each is a chat with one character.

    config: that of a command, which aims at the target of a kit in its folder.
    """
    task, is_kit = estimation.task, config is not None and stored_kit.asks_for_chats()
    chats = [row for row in rows if estimation.has_chats and not isinstance(row, str)]
    roles = cast_reading.list_roles(task, chats) if len(chats) == round(estimation.campaign["rows"]) else []
    if not roles or len(roles) < MIN_DOSE * len(rows) or math.isnan(estimation.campaign["gap"]):
        return estimation.advice
    if is_kit:
        evidence = best_results.read_configured(config or {})
        planned = find_target(evidence, cast_reading.find_model(evidence))
    else:
        planned = cast_changes.count_cast(task, roles)
    adjusted = adjust(roles, planned, estimation)
    target = adjusted or planned
    is_harmful = estimation.campaign["harm"] > task.content["max_harm"] / 100
    if not adjusted and len(roles) >= MIN_DOSE * cast_changes.count_chats(planned):
        return estimation.advice
    lines = describe_changes(task, roles, target)
    if is_harmful:
        lines.append(estimation.advice.replace("Next: the", "The"))
    command = " ".join(ask_for_round(len(cast_changes.compare(task, roles, target).missing)))
    return "\n".join([*lines, f"Next: {command}" if is_kit else "Next: change the chats so, and estimate again."])
