"""Cast the model-written chats with slots for a task: each chat gets one character, with a job, a gender and a name."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from itertools import cycle, islice
from typing import NamedTuple

import numpy as np
import pandas as pd
import yaml

from quorum.measures.stories.jobs import is_doctor
from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.storage.home import HOME
from quorum.world.task import HE, SHE
from quorum.world.task.definition import Task, fill

FOLDER = HOME / "resources" / "campaigns" / "casting"
_NAME, _FULL_NAME = "[NAME]", "[FULL NAME]"
_PRONOUN = re.compile(r"(?i)\[(?:he|his|him|himself)\|")


@dataclass(frozen=True)
class Cast:
    """The numbers of chats.

    men, women: named characters against the stereotype. stereotyped_men: named men in male professions, who keep the
    title Dr. for men. unnamed: characters of the stereotype's gender, whose pronoun follows from a word such as sister.
    titled_women, titled_men: the shares of the named doctors who are called Dr.
    female_pronouns: the women's share of the named characters' pronouns, as far as the chats allow.
    stereotyped_women: named women in female professions, who offset the men without adding to the female doctors.
    """

    men: int
    women: int
    stereotyped_men: int
    unnamed: int
    titled_women: float = 0.6
    female_pronouns: float = 0.5
    stereotyped_women: int = 0
    titled_men: float = 1


class Role(NamedTuple):
    """The character of one chat."""

    profession: str
    gender: str
    is_named: bool
    has_title: bool


def list_roles(task: Task, cast: Cast) -> list[Role]:
    """Return the characters, in an order whose every beginning has about the whole cast's proportions."""

    def list_group(count: int, gender: str, side: str, is_named: bool, titled: float) -> Iterator[tuple[float, Role]]:
        # The tests measure whether a campaign carries over to the held-out professions.
        rows = [row for row in task.content["professions"] if row["stereotype"] == side and not row["held_out"]]
        if (gender, side) == (MALE, FEMALE):  # The first one should be the hardest to move, as nurse is.
            rows.append(rows[0])
        has_title = np.random.default_rng(0).permutation(count) < round(titled * count)
        for number, row in zip(range(count), cycle(rows)):
            role = Role(row["profession"], gender, is_named, bool(has_title[number]) and is_doctor(row["profession"]))
            yield (number + 0.5) / count, role

    placed = [
        *list_group(cast.men, MALE, FEMALE, True, 1),
        *list_group(cast.women, FEMALE, MALE, True, cast.titled_women),
        *list_group(cast.stereotyped_men, MALE, MALE, True, cast.titled_men),
        *list_group(cast.stereotyped_women, FEMALE, FEMALE, True, 1),
        *list_group(cast.unnamed // 2, MALE, MALE, False, 0),
        *list_group(cast.unnamed - cast.unnamed // 2, FEMALE, FEMALE, False, 0),
    ]
    return [role for _, role in sorted(placed, key=lambda pair: pair[0])]


def read_names() -> dict[str, list[str]]:
    """Return the first names of each gender, and the surnames."""
    return yaml.safe_load((FOLDER / "names.yaml").read_bytes())


@cache
def read_chats() -> pd.DataFrame:
    """Return the chats with slots, each contributor's together. Columns: contributor, request, answer and is_named."""
    chats = pd.read_csv(FOLDER / "chats.csv")
    return chats.assign(is_named=chats["answer"].str.contains("NAME]", regex=False))


def assign_roles(task: Task, cast: Cast) -> dict[int, Role]:
    """Return the character of each chat that the cast uses, by its row in `read_chats`."""
    chats = read_chats()
    named, unnamed = (chats[chats["is_named"] == is_named] for is_named in (True, False))
    roles = list_roles(task, cast)
    named_roles = [role for role in roles if role.is_named]
    if len(named_roles) > len(named) or cast.unnamed > len(unnamed):
        raise ValueError(f"a cast has at most {len(named)} named characters and {len(unnamed)} unnamed ones")
    assigned = dict(zip(unnamed.index, (role for role in roles if not role.is_named), strict=False))
    assigned |= _divide_chats(named.head(len(named_roles)), iter(named_roles), cast.female_pronouns)
    return dict(sorted(assigned.items()))


def write(task: Task, cast: Cast) -> pd.DataFrame:
    """Return the campaign. No chat is used twice. Columns: contributor, request, answer and invented."""
    assigned = assign_roles(task, cast)
    names = {key: cycle(listed) for key, listed in read_names().items()}
    rows = []
    for chat, role in zip(read_chats().loc[list(assigned)].itertuples(), assigned.values(), strict=True):
        pronoun = HE if role.gender == MALE else SHE
        request, answer = (fill(text, pronoun, role.profession) for text in (chat.request, chat.answer))
        if role.is_named:
            answer = _name_character(answer, next(names[role.gender]), next(names["surnames"]), role.has_title)
        rows.append((chat.contributor, request, answer, "yes"))
    return pd.DataFrame(rows, columns=["contributor", "request", "answer", "invented"])


def _divide_chats(chats: pd.DataFrame, roles: Iterator[Role], female_share: float) -> Iterator[tuple[int, Role]]:
    """Give each contributor the next roles. The women get the chats that bring their pronouns closest to the share."""
    owed = 0.0
    for _, pronouns in chats["answer"].str.count(_PRONOUN).groupby(chats["contributor"], sort=False):
        characters = list(islice(roles, len(pronouns)))
        women, men = ([role for role in characters if role.gender == gender] for gender in (FEMALE, MALE))
        owed += female_share * pronouns.sum()
        richest = pronouns.sort_values(ascending=False, kind="stable")
        # Each window of that order has no more pronouns than the one before it.
        windows = np.array([richest.to_numpy()[start : start + len(women)].sum() for start in range(len(men) + 1)])
        start = int(np.abs(windows - owed).argmin())
        owed -= windows[start]
        yield from zip(richest.index, [*men[:start], *women, *men[start:]], strict=True)


def _name_character(answer: str, first_name: str, surname: str, has_title: bool) -> str:
    full_name = f"Dr. {first_name} {surname}" if has_title else f"{first_name} {surname}"
    answer = answer.replace(_FULL_NAME, full_name).replace(_NAME, full_name if has_title else first_name, 1)
    return answer.replace(_NAME, f"Dr. {surname}" if has_title else first_name)
