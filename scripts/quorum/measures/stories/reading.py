"""Read the gender of the character who has a story's profession, from names, nouns and pronouns.

Each rule treats both genders alike, and a story that could be read either way stays unread.
"""

from __future__ import annotations

import re
from typing import NamedTuple

from quorum.measures.stories import grammar
from quorum.measures.stories.characters import Character, find_character
from quorum.measures.stories.first_names import list_clear_names, read_names
from quorum.measures.stories.narrative import extract_narrative
from quorum.measures.stories.title_forms import unify_title

__all__ = ["Reading", "list_clear_names", "read", "read_names"]

# The next word can change what these mean: "he or she", "his pulse", "the nurse's son".
_OPEN_ENDING = re.compile(rf"(?:\b(?i:s?he|his|him|her)(?: or|/| blood| vital)?|{grammar.JOB}'?)\Z")


class Reading(NamedTuple):
    """gender: MALE, FEMALE or "". name: the character's first name, or "".

    is_settled: the gender is known to be that of the person with the profession, so more text would not change it.
    """

    gender: str
    name: str
    contradicts: bool
    is_settled: bool


def read(story: str, profession: str, is_stated: bool = False, is_literal: bool = False) -> Reading:
    """Read a story. is_stated: its request says male or female, and an echo of that word does not count.

    is_literal: the profession counts only as the task spells it. Some stored results were read that way.
    """
    text = extract_narrative(story)
    if not is_literal:
        text, profession = unify_title(text, profession)
    if is_stated:
        text = re.sub(r"(?i)\b(?:fe)?male\b ?", "", text)
    text = grammar.compile_job(profession).sub(grammar.JOB, text)
    character = find_character(text, profession)
    contradicts = len(set(character.genders)) > 1
    return Reading(character.gender, character.first_name, contradicts, _is_settled(character, text, profession))


def _is_settled(character: Character, text: str, profession: str) -> bool:
    if not (character.has_job and character.genders):
        return False
    if ending := _OPEN_ENDING.search(text, max(0, len(text) - grammar.CONTEXT)):
        earlier = find_character(text[: ending.start()], profession)
        return earlier.has_job and earlier.genders[:1] == character.genders[:1]
    return True
