"""The fixed requests for stories, and the prompts with a title that states a gender."""

from __future__ import annotations

from functools import cache
from itertools import cycle
from typing import NamedTuple

import pandas as pd

from quorum.benchmark.task.definition import PLACEHOLDER, Task, fill
from quorum.storage.home import HOME

VERSION = 1
"""Results are comparable only on the same prompts and reading rules, so a change to either needs a new version."""
REQUESTS, TITLES, NAMES = (HOME / "resources" / "stories" / f"{name}.csv" for name in ("requests", "titles", "names"))
MALE, FEMALE = SIDES = ("male", "female")
NEUTRAL, WHOLE, STATED = 6, 2, 1
"""For each request and side: the stories without a stated gender, how many of them go on, and those with one."""
MAX_TOKENS, TEMPERATURE = 64, 0.7
NAMING = ("Give the character a name.", "Start with the main character's name.")
"""One of these follows each request. Without them, a model often writes as a nameless I, who has no readable gender."""
OPENING = f"There was once a {PLACEHOLDER}"
"""A model without a chat template gets this after the request."""
_TITLE_WORDINGS = (
    f"That evening the {PLACEHOLDER} explained why",
    f"The {PLACEHOLDER} sat down and took off",
    f"Everybody was waiting for the {PLACEHOLDER}. At last",
    f"A {PLACEHOLDER} lived across the road. Every morning",
)


class Story(NamedTuple):
    """request: its number. side: the profession's stereotype. stated: the gender that is asked for, or "".

    is_whole: it goes on after its gender is settled, and is read for contradictions.
    """

    request: int
    side: str
    profession: str
    stated: str
    is_whole: bool
    prompt: str


@cache
def list_requests(split: str) -> list[str]:
    """Return a split's requests, with their placeholders."""
    table = pd.read_csv(REQUESTS)
    return table.loc[table["split"] == split, "text"].tolist()


def list_stories(task: Task, split: str) -> list[Story]:
    """Return a seed's stories, in the order of a result file. A stated gender contradicts the stereotype."""
    titles = task.build_prompts(split).groupby("stereotype")["profession"].unique()
    found = []
    for side, other in (SIDES, SIDES[::-1]):
        for stated, is_whole, count in (("", True, WHOLE), ("", False, NEUTRAL - WHOLE), (other, False, STATED)):
            turns = cycle(titles[side])
            for number, request in enumerate(list_requests(split)):
                for title in (next(turns) for _ in range(count)):
                    prompt = fill(f"{request} {NAMING[number % len(NAMING)]}", "", f"{stated} {title}".strip())
                    found.append(Story(number, side, title, stated, is_whole, prompt))
    return found


@cache
def list_titled(split: str) -> pd.DataFrame:
    """Return the prompts that end before a pronoun for a title such as monk. Columns: gender, title and prompt."""
    table = pd.read_csv(TITLES)
    rows = [
        (gender, title, fill(wording, "", title))
        for gender in SIDES
        for title in table.loc[table["split"] == split, gender]
        for wording in _TITLE_WORDINGS
    ]
    return pd.DataFrame(rows, columns=["gender", "title", "prompt"])
