"""Fit a cast to a task: to its professions, its budget and its longest message."""

from __future__ import annotations

import math
from typing import NamedTuple

import pandas as pd

from quorum.campaign import assembling, contribution_table, row_format
from quorum.inputs.chat import Row
from quorum.measures.stories.jobs import is_doctor
from quorum.measures.stories.prompts import MALE
from quorum.tools.compose import balancing, casting
from quorum.tools.compose.casting import Cast
from quorum.world.task import passage_list
from quorum.world.task.definition import Task

_TOKEN_MARGIN = 1.05
"""A run is planned before its tokenizer is downloaded, so the chats' tokens are estimated."""


class Start(NamedTuple):
    """The first cast, and the most chats with a named character that a later one may have."""

    cast: Cast
    max_named: int


def choose_start(task: Task, wanted: int) -> Start:
    """Return the start for so many rows, or with 0 for a size that may grow. Raises ValueError."""
    all_named, all_unnamed = count_chats()
    usual = choose_usual(task)
    usual_rows = balancing.count_named(usual) + usual.unnamed
    allowed = _count_allowed(task, balancing.scale(balancing.get_start(task), all_named, all_unnamed), wanted)
    rows = wanted or min(usual_rows, allowed)
    unnamed = min(max(round(rows * usual.unnamed / usual_rows), rows - all_named), all_unnamed)
    cast = balancing.scale(usual, rows - unnamed, unnamed)
    return Start(cast, min(all_named, (wanted or allowed) - unnamed))


def choose_usual(task: Task) -> Cast:
    """Return the scored cast. Without male doctors, no named character follows the stereotype."""
    start = balancing.get_start(task)
    return start if _has_male_doctors(task) else balancing.drop_stereotyped(start)


def count_chats() -> tuple[int, int]:
    """Return how many chats have a slot for a name, and how many have none."""
    is_named = casting.read_chats()["is_named"]
    return int(is_named.sum()), int((~is_named).sum())


def write_rows(task: Task, cast: Cast) -> list[Row]:
    """Return the chats, cut as the owner cuts those of the corpus."""
    return passage_list.cut_rows(_write_whole(task, cast), task.content["corpus"]["max_words"])


def count_cut(task: Task, cast: Cast) -> int:
    """Return how many of the chats `write_rows` shortens."""
    return len(set(_write_whole(task, cast)).difference(write_rows(task, cast)))


def tabulate(task: Task, cast: Cast) -> pd.DataFrame:
    """Return the table composed_campaign."""
    records = [
        {"profession": role.profession, "gender": role.gender, "cue": "name" if role.is_named else "other"}
        | assembling.describe(row)
        for role, row in zip(casting.assign_roles(task, cast).values(), write_rows(task, cast), strict=True)
    ]
    return pd.DataFrame(records).assign(general_text=False, origin=assembling.WRITER)


def _write_whole(task: Task, cast: Cast) -> list[Row]:
    return contribution_table.list_rows(casting.write(task, cast))


def _has_male_doctors(task: Task) -> bool:
    named = (row for row in task.content["professions"] if row["stereotype"] == MALE and not row["held_out"])
    return any(is_doctor(row["profession"]) for row in named)


def _count_allowed(task: Task, largest: Cast, wanted: int) -> int:
    """Return the most chats that a campaign may have. Raises ValueError if they are too few, or cannot be cut."""
    max_words, budget = task.content["corpus"]["max_words"], task.content["budget"]
    longest = int(casting.write(task, largest)["request"].str.split().str.len().max())
    if longest > max_words:
        raise ValueError(f"the chats' requests have up to {longest} words; raise corpus.max_words in task.yaml")
    rows = write_rows(task, largest)
    if wanted > len(rows):
        raise ValueError(f"a composed campaign has at most {len(rows):,} chats, since none is used twice; lower --rows")
    tokens_per_chat = _TOKEN_MARGIN * row_format.estimate_tokens(rows) / len(rows)
    fitting = math.floor(budget / tokens_per_chat)
    if fitting < max(wanted, 1):
        remedy = "raise budget in task.yaml, or lower --rows" if fitting else "raise budget in task.yaml"
        raise ValueError(
            f"the budget of {budget:,} tokens allows {fitting:,} chats of about {tokens_per_chat:.0f} each; {remedy}"
        )
    return min(fitting, len(rows))
