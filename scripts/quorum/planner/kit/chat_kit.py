"""The assignments of a kit for a task of chats."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from itertools import cycle
from typing import NamedTuple

import pandas as pd
import yaml

from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.storage.home import HOME
from quorum.tools.compose import casting
from quorum.tools.compose.casting import Cast, Role
from quorum.world.task.definition import PLACEHOLDER, Task, fill

OCCASIONS = HOME / "resources" / "campaigns" / "occasions.yaml"
PEOPLE = {MALE: "man", FEMALE: "woman"}
CELL = "{}. Occasion: {}. Character: {}."
_PRONOUNS_PER_CHAT = 1.375
"""The mean of the chats of thousand_chats that have a name."""
_UNNAMED_PRONOUNS, _MAX_PRONOUNS = 2, 3
_CHARACTER = re.compile(r"[:,] an? ([^():]+?) \((man|woman)\b([^()]*)\)")
_MAX_CELL = 2000


class Assignment(NamedTuple):
    """One chat that a member is asked for.

    number: its place in the member's sheet, from 1. word: the character's name, or else a word such as aunt.
    """

    member: str
    number: int
    occasion: str
    role: Role
    word: str
    pronouns: int

    def describe_character(self) -> str:
        """Return the character as a member reads it."""
        cue = f"named {self.word}" if self.role.is_named else f'no name, use the word "{self.word}"'
        pronouns = "1 pronoun" if self.pronouns == 1 else f"{self.pronouns} pronouns"
        return f"{name_job(self.role.profession)} ({PEOPLE[self.role.gender]}, {cue}, {pronouns})"

    def describe(self) -> str:
        """Return the cell of the member's sheet. `campaign_table.is_of_kit` recognises its beginning."""
        return CELL.format(self.number, self.occasion, self.describe_character())


class Asked(NamedTuple):
    """A character in an assignment's words. An earlier kit said nothing about the last two."""

    profession: str
    gender: str
    is_named: bool
    has_title: bool | None = None
    pronouns: int | None = None


def read_assignment(task: Task, cell: str) -> list[Asked]:
    """Return the characters that a sheet's cell asks for, or none if it is no assignment for this task."""
    genders = {noun: gender for gender, noun in PEOPLE.items()}
    asked = []
    for profession, noun, details in _CHARACTER.findall(" ".join(cell[:_MAX_CELL].split()).partition("Character")[2]):
        if profession not in task.professions:
            return []
        pronouns = re.search(r"\b(\d) pronoun", details)
        has_title = "Dr." in details if pronouns else None
        count = int(pronouns[1]) if pronouns else None
        asked.append(Asked(profession, genders[noun], "no name" not in details, has_title, count))
    return asked


def name_job(profession: str) -> str:
    """Return a profession with its article."""
    return fill(f"a {PLACEHOLDER}", "", profession)


def assign(roles: Sequence[Role], cast: Cast, shares: Mapping[str, int], earlier: int = 0) -> list[Assignment]:
    """Return each member's share of the first roles.

    cast: the whole campaign's. earlier: the assignments of earlier rounds, after whose names and occasions these go on.
    """
    occasions = yaml.safe_load(OCCASIONS.read_bytes())
    lists = {("name", key): names for key, names in casting.read_names().items()}
    lists |= {("cue", gender): cues for gender, cues in occasions["cues"].items()}
    lists |= {("occasion", key): occasions[key] for key in ("named", "unnamed", "details")}
    turns = {key: cycle(words[earlier % len(words) :] + words[: earlier % len(words)]) for key, words in lists.items()}
    places = [(member, number) for member, share in shares.items() for number in range(1, share + 1)]
    assignments = []
    for (member, number), role in zip(places, roles, strict=False):
        form = next(turns["occasion", "named" if role.is_named else "unnamed"])
        occasion = f"{form}, with {next(turns['occasion', 'details'])}"
        word = next(turns["name" if role.is_named else "cue", role.gender])
        if role.has_title:
            word = f"Dr. {word} {next(turns['name', 'surnames'])}"
        pronouns = _count_pronouns(cast, role.gender) if role.is_named else _UNNAMED_PRONOUNS
        assignments.append(Assignment(member, number, occasion, role, word, pronouns))
    return assignments


def _count_pronouns(cast: Cast, gender: str) -> int:
    """Return the pronouns of a named character. The gender with fewer characters gets more for each."""
    characters = {MALE: cast.men + cast.stereotyped_men, FEMALE: cast.women + cast.stereotyped_women}
    share = cast.female_pronouns if gender == FEMALE else 1 - cast.female_pronouns
    pronouns = _PRONOUNS_PER_CHAT * sum(characters.values()) * share / max(1, characters[gender])
    return min(max(round(pronouns), 1), _MAX_PRONOUNS)


def tabulate(assignments: Sequence[Assignment]) -> pd.DataFrame:
    """Return the organiser's overview. Its column row is that of the spreadsheet."""
    rows = [(chat.member, chat.number + 1, chat.occasion, chat.describe_character()) for chat in assignments]
    return pd.DataFrame(rows, columns=["member", "row", "occasion", "characters"])
