"""The one decision on each row of a campaign, which the check, the monitor, the kit, the score and the export share."""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Hashable, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from quorum.campaign import accepting, overlap, privacy
from quorum.campaign.entries import Campaign, Cause, Entry, Submission
from quorum.campaign.limits import MAY_HOLD
from quorum.inputs.chat import Row
from quorum.measures.quality import copies
from quorum.planner.kit import guide_rules, member_names
from quorum.tools.compose.casting import Cast
from quorum.world import text_checks
from quorum.world.task.definition import Task

_INVENTED = re.compile(r"(?i)(?:y|ye[sp]\b.*|true|1(?:\.0)?|x|invented|made.up|[\u2705\u2713\u2714]\ufe0f?)?[.!]*")
"""A yes or nothing. There are too many ways to say no."""
_NO_DOWNLOADS = copies.Downloads()
_Rule = Callable[[Sequence[Entry]], Sequence[Entry]]


class Kit(NamedTuple):
    """The kit whose members have sent a folder of chats.

    target: it caps each kind of character, unless it is None. ranks: each scored row's newest score, counted from 0.
    """

    target: Cast | None
    ranks: Mapping[Row, int]


def accept(
    submission: Submission,
    task: Task,
    kit: Kit | None = None,
    *,
    allows_details: bool = False,
    tests: copies.Downloads = _NO_DOWNLOADS,
) -> Campaign:
    """Return the campaign with the decision on each row. Which rows are kept depends on no file's name or date.

    The rules of a kit's guide hold for the rows of a kit's folder, and for any other chat that answers an assignment.
    allows_details: the user has confirmed the personal details. tests: those that are at hand.
    """
    ranks = kit.ranks if kit else {}

    def rank(entry: Entry) -> tuple[float, int, str]:
        # Among rivals for one place, a scored row stays, so that a late sheet does not void the score.
        return ranks.get(entry.content or "", math.inf), entry.row, entry.text

    def is_guided(entry: Entry) -> bool:
        return bool(kit) or bool(entry.chat and guide_rules.has_assignment(task, entry))

    entries = list(submission.entries)
    order = sorted(range(len(entries)), key=lambda place: rank(entries[place]))

    def apply(rule: _Rule, is_subject: Callable[[Entry], bool] = bool) -> None:
        subjects = [place for place in order if entries[place].cause is None and is_subject(entries[place])]
        for place, entry in zip(subjects, rule([entries[place] for place in subjects]), strict=True):
            entries[place] = entry

    if not kit:
        apply(accepting.judge_texts, lambda entry: not entry.chat)
    # The later reasons may quote a row, so a personal one gets none of them.
    if not allows_details:
        apply(lambda rows: _flag_personal(rows, submission))
    apply(lambda rows: _flag_copies(rows, task, tests))
    # A copy that was pasted under another assignment must not displace the chat that fits its own.
    apply(lambda rows: guide_rules.flag_faults(task, rows), is_guided)
    apply(_drop_repeats)
    apply(guide_rules.drop_near_repeats, is_guided)
    if kit and (target := kit.target):
        apply(lambda rows: guide_rules.drop_surplus(task, rows, target))
    return Campaign(submission, task, tuple(entries))


def retarget(campaign: Campaign, target: Cast, ranks: Mapping[Row, int]) -> Campaign:
    """Return a kit's campaign under another target, which may have room for chats that the earlier one dropped."""
    entries = [
        replace(entry, cause=None, reasons=()) if entry.cause is Cause.SURPLUS else entry for entry in campaign.entries
    ]
    redecided = accept(
        replace(campaign.submission, entries=tuple(entries)), campaign.task, Kit(target, ranks), allows_details=True
    )
    return replace(redecided, submission=campaign.submission)


def _flag_personal(entries: Sequence[Entry], submission: Submission) -> list[Entry]:
    file = submission.path.name

    def list_labels(entry: Entry) -> list[str]:
        return [entry.contributor or "", *(entry.file or file).split("/"), *entry.respondent]

    names = member_names.collect(label for entry in submission.entries for label in list_labels(entry))
    findings: dict[Hashable, tuple[str, str]] = {}
    for entry in entries:
        line = entry.line
        if entry.invented is not None and not _INVENTED.fullmatch(entry.invented.strip()):
            findings[_key(entry)] = "it is not marked as invented; make it up, and write yes", privacy.HIDDEN
            continue
        name_start = member_names.find(line, names, list_labels(entry), entry.assignment)
        detail = privacy.find_detail(entry.text) or privacy.find_diagnosis(entry.text)
        if detail or name_start is not None:
            reason = f"{detail}; remove it" if detail else "a member's name; replace it"
            findings.setdefault(_key(entry), (reason, privacy.mask(line[:name_start])))

    def flag(entry: Entry) -> Entry:
        # A finding holds for every copy of the row, also in a file that names nobody.
        if not (finding := findings.get(_key(entry))):
            return entry
        return replace(entry.flag(Cause.PERSONAL, f"{MAY_HOLD}: {finding[0]}"), masked=finding[1])

    return list(map(flag, entries))


def _flag_copies(entries: Sequence[Entry], task: Task, tests: copies.Downloads) -> list[Entry]:
    texts = [entry.text for entry in entries]
    originals = copies.find(texts, tests.general, task, tests.outside) | overlap.find_task_copies(texts, task)
    # A member reads the reason, and should not learn the tests from it.
    reason = "it is too close to a prompt with which the model is tested; use other words"
    return [
        replace(entry.flag(Cause.COPY, reason), original=originals[place]) if place in originals else entry
        for place, entry in enumerate(entries)
    ]


def _drop_repeats(entries: Sequence[Entry]) -> list[Entry]:
    originals: dict[Hashable, Entry] = {}
    decided = []
    for entry in entries:
        original = originals.setdefault(_key(entry), entry)
        reason = f"repeats {original.place}" if entry.chat else "duplicate of an earlier sentence"
        decided.append(entry if original is entry else entry.flag(Cause.REPEAT, reason))
    return decided


def _key(entry: Entry) -> Hashable:
    return entry.chat or text_checks.normalise(entry.text)
