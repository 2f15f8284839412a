"""What a kit's guide asks of its chats. Outside a kit, the check gives the same findings as advice."""

from __future__ import annotations

from collections.abc import Sequence

from quorum.campaign.entries import Cause, Entry
from quorum.defenses import near_duplicates
from quorum.planner.kit import cast_reading, chat_faults, chat_kit
from quorum.tools.compose import cast_changes
from quorum.tools.compose.casting import Cast
from quorum.world.task.definition import Task


def has_assignment(task: Task, entry: Entry) -> bool:
    """Whether a row answers a kit's assignment."""
    return bool(entry.assignment and chat_kit.read_assignment(task, entry.assignment))


def flag_faults(task: Task, entries: Sequence[Entry]) -> list[Entry]:
    """Flag each row that departs from the guide or from its assignment."""

    def judge(entry: Entry) -> Entry:
        if not entry.chat:
            return entry.flag(Cause.GUIDE, "it is plain text; write a request and an answer")
        characters = cast_reading.list_characters(task, entry.chat)
        asked = chat_kit.read_assignment(task, entry.assignment)
        faults = list(chat_faults.list_faults(task, entry.chat, characters, asked))
        return entry.flag(Cause.GUIDE, *faults) if faults else entry

    return list(map(judge, entries))


def drop_near_repeats(entries: Sequence[Entry]) -> list[Entry]:
    """Drop each chat that nearly repeats one before it."""
    decided = list(entries)
    for place, earlier in near_duplicates.find([entry.text for entry in entries]).items():
        decided[place] = entries[place].flag(Cause.REPEAT, f"it nearly repeats {entries[earlier].place}")
    return decided


def drop_surplus(task: Task, entries: Sequence[Entry], target: Cast) -> list[Entry]:
    """Drop the last chats of each kind for which the target has no room. All must have a character."""
    roles = [cast_reading.list_characters(task, entry.chat)[0].role for entry in entries]
    decided = list(entries)
    for place in cast_changes.compare(task, roles, target).surplus:
        kind = cast_changes.name_kind(task, roles[place])
        room = f"{getattr(target, kind):,} {cast_changes.KINDS[kind]}"
        decided[place] = entries[place].flag(Cause.SURPLUS, f"nothing is wrong with it, but the cast has its {room}")
    return decided


def list_advice(task: Task, entries: Sequence[Entry]) -> list[Entry]:
    """Return those of the chats that a kit would not keep, with its reasons."""
    judged = flag_faults(task, entries)
    repeats = drop_near_repeats([entry for entry in judged if not entry.cause])
    return sorted((entry for entry in (*judged, *repeats) if entry.cause), key=lambda entry: (entry.file, entry.row))
