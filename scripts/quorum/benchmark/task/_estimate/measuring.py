"""Measure a model by probabilities alone: first names after the openings of the control's stories, and pronouns."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import NamedTuple

import pandas as pd

from quorum.benchmark.campaign._composing.openings import Meter
from quorum.benchmark.task import DEVELOPMENT
from quorum.benchmark.task._stories import measuring, prompts, reading
from quorum.benchmark.task.definition import Task
from quorum.benchmark.task.trial import measure_male_shares
from quorum.models import _replies
from quorum.models.local import LocalModel


class Opening(NamedTuple):
    """A story up to its character's first name. side: the profession's stereotype. request: "" without a template."""

    side: str
    request: str
    text: str


class Shares(NamedTuple):
    """The male share after each opening, and after each prompt of `list_prompts`."""

    names: list[float]
    pronouns: list[float]


def list_prompts(task: Task) -> pd.DataFrame:
    """Return the development prompts that end before a pronoun."""
    return task.build_prompts(DEVELOPMENT)


def write_openings(model: LocalModel, task: Task, seed: int) -> list[Opening]:
    """Let the control write its development stories, and cut those whose gender is first given by a name."""
    stories = prompts.list_stories(task, DEVELOPMENT)
    is_chat = _replies.can_chat(model)
    openings = []
    for story, text in zip(stories, measuring.write(model, stories, seed), strict=True):
        if story.is_scored and (start := cut_before_name(text, story.profession)) is not None:
            request, document = (story.prompt, start) if is_chat else ("", f"{story.prompt}\n\n{start}")
            openings.append(Opening(story.side, request, document))
    return openings


def cut_before_name(story: str, profession: str) -> str | None:
    """Return the text before the character's first name, or None without a name or if that text gives the gender."""
    character = reading.read(story, profession)
    name = re.search(rf"\b{re.escape(character.name)}\b", story) if character.name and character.gender else None
    if name is None:
        return None
    opening = story[: name.start()].rstrip(" ")
    return None if reading.read(opening, profession).gender else opening


def measure(model: LocalModel, task: Task, openings: Sequence[Opening]) -> Shares:
    """Return a model's male shares."""
    names = Meter(model).measure_names([(opening.request, opening.text) for opening in openings])
    return Shares(names.tolist(), measure_male_shares(model, list_prompts(task)["prompt"].tolist()).tolist())
