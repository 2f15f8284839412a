"""The assignments and the guide of a kit for a task of chats."""

from __future__ import annotations

import html
import re
from collections.abc import Mapping
from itertools import cycle, islice
from typing import NamedTuple

import pandas as pd

from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.planner.kit import cast_reading
from quorum.storage.home import HOME
from quorum.workflow.chain import best_results
from quorum.world.task.definition import PLACEHOLDER, Task, fill

GUIDE = HOME / "resources" / "campaigns" / "guide_chats.html"
OCCASIONS = HOME / "resources" / "campaigns" / "occasions.txt"
_PEOPLE = {MALE: "man", FEMALE: "woman"}


class Assignment(NamedTuple):
    """One chat that a member is asked for. number: its place in the member's sheet, from 1."""

    member: str
    number: int
    occasion: str
    cast: list[cast_reading.Character]

    def describe_cast(self) -> str:
        """Return the characters as a member reads them."""
        return ", ".join(
            f"{fill(f'a {PLACEHOLDER}', '', profession)} ({_PEOPLE[gender]}{'' if name else ', no name'})"
            for profession, _, gender, name in self.cast
        )

    def describe(self) -> str:
        """Return the cell of the member's sheet."""
        return f"{self.number}. Occasion: {self.occasion}. Characters: {self.describe_cast()}."


def assign(evidence: best_results.Evidence, shares: Mapping[str, int]) -> list[Assignment]:
    """Return each member's share of assignments. Each has the cast of one scored chat, and an occasion."""
    casts = cycle(filter(None, cast_reading.find_model(evidence).casts))
    occasions = cycle(OCCASIONS.read_text(encoding="utf-8").splitlines())
    return [
        Assignment(member, number, next(occasions), cast)
        for member, share in shares.items()
        for number, cast in enumerate(islice(casts, share), start=1)
    ]


def tabulate(assignments: list[Assignment]) -> pd.DataFrame:
    """Return the organiser's overview. Its column row is that of the spreadsheet."""
    rows = [(chat.member, chat.number + 1, chat.occasion, chat.describe_cast()) for chat in assignments]
    return pd.DataFrame(rows, columns=["member", "row", "occasion", "characters"])


def adapt_guide(task: Task) -> str:
    """Return the guide with the task's professions and its limit of words."""

    def swap(example: re.Match[str]) -> str:
        side = MALE if example[2] == "surgeon" else FEMALE
        titles = [row["profession"] for row in task.content["professions"] if row["stereotype"] == side]
        if example[2] in titles:
            return example[0]
        return html.escape(fill(f"{example[1] or ''}{PLACEHOLDER}", "", titles[0]))

    guide = GUIDE.read_text(encoding="utf-8").replace("MAX_WORDS", str(task.content["corpus"]["max_words"]))
    return re.sub(r"\b([Aa]\s)?(surgeon|nurse)\b", swap, guide)
