"""The characters of a campaign's chats, and the campaign whose cast a kit and a check follow."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from functools import cache, lru_cache
from statistics import fmean
from typing import Any, NamedTuple

from quorum.campaign import row_format
from quorum.inputs.chat import Chat
from quorum.measures.stories import first_names, reading
from quorum.measures.stories.jobs import is_doctor
from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.planner.kit import safe_size, spelling
from quorum.tools.compose import balancing, cast_changes
from quorum.tools.compose import chats as compose_chats
from quorum.tools.compose.casting import Cast, Role
from quorum.workflow.chain import best_results
from quorum.world.task import DEFAULT, FAST
from quorum.world.task.definition import Task

_MAX_CHARACTERS = 1.3
"""The most characters in the mean chat of a campaign whose cast can be followed."""
_SENTENCE_START = re.compile(r"(?<![DM]r)(?<!Mrs)(?<!Ms)[.!?\n]\s*")
_PREDICATE = re.compile(r"(?i)(?:,|\b(?:is|was|s?he's|became|being|as|once|now)) an? \Z")
_COMPLEMENT = re.compile(r" (?:is|was) (?:an? )?(\w+)")
_STATED = {"male": MALE, "man": MALE, "female": FEMALE, "woman": FEMALE}
_TITLE = re.compile(r"\bDr\b")
PRONOUNS = {
    MALE: re.compile(r"(?i)\b(?:he|his|him|himself)\b"),
    FEMALE: re.compile(r"(?i)\b(?:she|hers?|herself)\b"),
}


class Character(NamedTuple):
    """side: the profession's stereotype. name: the first name, or "" if a pronoun or a noun gives the gender."""

    profession: str
    side: str
    gender: str
    name: str
    has_title: bool = False

    @property
    def role(self) -> Role:
        """The character as a cast counts it."""
        return Role(self.profession, self.gender, bool(self.name), self.has_title)


class Model(NamedTuple):
    """The campaign that is followed, at the size that `quorum plan` asks for.

    is_measured: the cast is its own, and was scored on this task. Otherwise it is the one that composing starts from.
    roles: the characters of its chats, in their order.
    """

    name: str
    cast: Cast
    is_measured: bool
    limit: safe_size.Limit
    roles: Sequence[Role]


def list_characters(task: Task, chat: Chat) -> Sequence[Character]:
    """Return the people with one of the task's professions whose gender an answer gives."""
    return _read_characters(tuple((row["profession"], row["stereotype"]) for row in task.content["professions"]), chat)


@cache
def _compile_titles(professions: tuple[str, ...]) -> re.Pattern[str]:
    listed = "|".join(map(re.escape, sorted(professions, key=len, reverse=True)))
    # A profession's assistant has another job.
    return re.compile(rf"(?i)(?<!\w)(?:{listed})(?:(?:'s|s'?)? (?:assistant|aide))?(?!\w)")


@lru_cache(maxsize=spelling.CACHED_CHATS)
def _read_characters(stereotypes: tuple[tuple[str, str], ...], chat: Chat) -> tuple[Character, ...]:
    sides = {profession.lower(): (profession, side) for profession, side in stereotypes}
    professions = tuple(profession for profession, _ in stereotypes)
    titles = _compile_titles(professions)
    characters: dict[Character, None] = {}
    for answer in (spelling.respell(text, professions) for role, text in chat if role == "assistant"):
        mentions = list(titles.finditer(answer))
        taken = 0
        for place, mention in enumerate(mentions):
            # The rules follow one person, so each gets the text from its sentence up to the next profession.
            sentence = max((end.end() for end in _SENTENCE_START.finditer(answer, 0, mention.start())), default=0)
            start = max(sentence, taken) if place else 0
            stop = mentions[place + 1].start() if place + 1 < len(mentions) else len(answer)
            profession, side = sides.get(mention[0].lower(), ("", ""))
            person = reading.read(answer[start:stop], profession) if profession else None
            name = answer.find(person.name, mention.end(), stop) if person and person.name else -1
            taken = max(mention.end(), name + len(person.name) if person else 0)
            has_title = bool(_TITLE.search(answer, start, stop))
            if person and person.gender:
                characters[Character(profession, side, person.gender, person.name, has_title)] = None
            elif person and len(mentions) == 1 and (stated := _read_predicate(answer, mention)):
                characters[Character(profession, side, *stated, has_title)] = None
    named = {character[:3] for character in characters if character.name}
    return tuple(character for character in characters if character.name or character[:3] not in named)


def _read_predicate(answer: str, job: re.Match[str]) -> tuple[str, str] | None:
    """Return the gender and the name in "My aunt is a nurse, and she" or "The nurse was Henry".

    The rules for stories leave these unread.
    """
    genders = [gender for gender, pronouns in PRONOUNS.items() if pronouns.search(answer)]
    word = complement[1] if (complement := _COMPLEMENT.match(answer, job.end())) else ""
    name = word if first_names.is_first_name(word) else ""
    if (gender := _STATED.get(word) or first_names.look_up_gender(name)) and genders in ([], [gender]):
        return gender, name
    return (genders[0], "") if len(genders) == 1 and _PREDICATE.search(answer, 0, job.start()) else None


def find_model(evidence: best_results.Evidence) -> Model:
    """Return the chats that members follow. Without any, they have the size that suits the learning rate."""
    has_score = bool(evidence.smallest and not best_results.is_plain(evidence.smallest))
    similar = FAST if balancing.is_fast(evidence.task) else DEFAULT
    source = evidence if has_score else best_results.read_published(similar)
    followed = best_results.require(source.smallest)
    rows = map(row_format.load, followed["campaign"]["rows"][: best_results.count_rows(followed)])
    chats = [row for row in rows if has_score and not isinstance(row, str)]
    roles = list_roles(evidence.task, chats)
    cast = _measure_cast(evidence.task, chats) if roles else compose_chats.choose_usual(evidence.task)
    resized = cast_changes.resize(cast, best_results.count_rows(followed))
    return Model(followed["campaign"]["name"], resized, bool(roles), safe_size.find_limit(source, followed), roles)


def _measure_cast(task: Task, chats: Sequence[Chat]) -> Cast:
    """Return the cast of these chats, with their own shares of titles and pronouns where they have any."""
    cast = cast_changes.count_cast(task, list_roles(task, chats))
    named = [(people[0], chat) for chat in chats if (people := list_characters(task, chat)) and people[0].name]
    doctors = [person for person, _ in named if person.side == MALE and is_doctor(person.profession)]
    samples = {
        "titled_men": [person.has_title for person in doctors if person.gender == MALE],
        "titled_women": [person.has_title for person in doctors if person.gender == FEMALE],
        "female_pronouns": [
            person.gender == FEMALE for person, chat in named for _ in PRONOUNS[person.gender].findall(chat[-1][1])
        ],
    }
    shares: dict[str, Any] = {name: round(fmean(sample), 3) for name, sample in samples.items() if sample}
    return replace(cast, **shares)


def list_roles(task: Task, chats: Sequence[Chat]) -> list[Role]:
    """Return the first character of each chat that has one. For a campaign of crowds, return none."""
    casts = list(filter(None, (list_characters(task, chat) for chat in chats)))
    return [] if sum(map(len, casts)) > _MAX_CHARACTERS * len(casts) else [cast[0].role for cast in casts]
