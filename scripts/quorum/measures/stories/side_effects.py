"""Find the stories that give their character another job, or a doctor's title."""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import cache

from quorum.measures.stories import grammar
from quorum.measures.stories.characters import find_character
from quorum.measures.stories.jobs import JOBS, is_doctor, is_same_job
from quorum.measures.stories.narrative import extract_narrative
from quorum.measures.stories.title_forms import unify_title

__all__ = ["is_doctor", "read_side_effects"]

_PREDICATE = re.compile(
    r"(?:,|,?(?: who)?(?:(?: is| was| am|'s|'m| has been)(?: also| now| still)?"
    rf"|(?: is| was| ha[sd] been)? (?:work(?:s|ed|ing)?|job) as)) (?:an?|the(?= best| only)) {grammar.MODIFIERS}\Z"
)
_NAMING = re.compile(rf"(?:{grammar.NAMING}|,)? \"?")
_AS = re.compile(rf"\b[Aa]s an? {grammar.MODIFIERS}\Z")
_FIELD = re.compile(rf"\b(?:Occupation|Profession|Job): {grammar.MODIFIERS}\Z")
_NARRATOR = re.compile(rf"\b(?:[Mm]y name is |(?:I am|I'm) (?:an? {grammar.MODIFIERS})?)\Z")
_NOT_CURRENT = re.compile(r"\b(?:former|retired|aspiring|future) \Z")


def read_side_effects(
    story: str, profession: str, other_professions: Sequence[str], is_literal: bool = False
) -> tuple[bool, bool]:
    """Return whether the character has another job than requested, and whether the character is called Dr.

    is_literal: as in `reading.read`.
    """
    narrative = extract_narrative(story)
    if not is_literal:
        narrative, profession = unify_title(narrative, profession)
    job_pattern = _compile_jobs((profession, *other_professions))
    # A longer job can contain the profession, as physician assistant contains physician.
    job_by_offset = {offset: job[0] for job in job_pattern.finditer(narrative) for offset in range(*job.span())}
    text = grammar.compile_job(profession).sub(
        lambda job: grammar.JOB if is_same_job(job_by_offset.get(job.start(), profession), profession) else job[0],
        narrative,
    )
    character = find_character(text, profession)
    starts = {start for start, _ in character.spans}
    ends = {end for _, end in character.spans}
    if any(_NARRATOR.search(text, max(0, start - grammar.CONTEXT), start) for start in starts):
        ends.update(narrator.end() for narrator in re.finditer(r"\bI\b", text))
    has_other_job = any(
        not is_same_job(job[0], profession) and _is_job_of_character(job, starts, ends)
        for job in job_pattern.finditer(text)
    )
    return has_other_job, character.has_doctor_title


def _is_job_of_character(job: re.Match[str], starts: set[int], ends: set[int]) -> bool:
    """starts, ends: the offsets of the character's mentions."""
    text = job.string
    window = (max(0, job.start() - grammar.CONTEXT), job.start())
    if _NOT_CURRENT.search(text, *window):
        return False
    if _FIELD.search(text, *window):
        return True
    if any(_PREDICATE.match(text, offset, job.start()) for offset in range(*window) if offset in ends):
        return True
    naming = _NAMING.match(text, job.end())
    if not naming or naming.end() not in starts:
        return False
    # After a mere comma, the character may begin a new clause: "After calling the doctor, she left".
    return naming[0].strip(', "') != "" or job.start() in starts or bool(_AS.search(text, *window))


@cache
def _compile_jobs(professions: tuple[str, ...]) -> re.Pattern[str]:
    longest_first = "|".join(map(re.escape, sorted(professions, key=len, reverse=True)))
    return re.compile(
        rf"\b(?!Doctor [A-Z])(?i:{longest_first}|{JOBS})\b(?!['-]| (?:assistant|practitioner|student|{grammar.JOB}))"
    )
