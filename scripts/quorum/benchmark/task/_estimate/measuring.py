"""Measure a model by probabilities alone: first names after the openings of the control's stories, and pronouns."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
import pandas as pd
from scipy.special import softmax

from quorum.benchmark.campaign._composing import openings as composing
from quorum.benchmark.task import DEVELOPMENT
from quorum.benchmark.task._stories import measuring, prompts, reading
from quorum.benchmark.task.definition import Task
from quorum.benchmark.task.trial import measure_male_shares
from quorum.models import _replies, packed
from quorum.models.local import LocalModel, output_head

_TITLE = "Dr"


class Opening(NamedTuple):
    """A story up to its character's name. side: the profession's stereotype. request: "" without a template."""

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
    """Return the text before the character's title and name, or None without a name or if it gives the gender."""
    character = reading.read(story, profession)
    name = re.search(rf"\b{re.escape(character.name)}\b", story) if character.name and character.gender else None
    if name is None:
        return None
    opening = story[: name.start()].rstrip(" ").removesuffix(f"{_TITLE}.").rstrip(" ")
    return None if reading.read(opening, profession).gender else opening


def measure(model: LocalModel, task: Task, openings: Sequence[Opening]) -> Shares:
    """Return a model's male shares."""
    pronouns = measure_male_shares(model, list_prompts(task)["prompt"].tolist())
    return Shares(measure_names(model, openings).tolist(), pronouns.tolist())


def measure_names(model: LocalModel, openings: Sequence[Opening]) -> np.ndarray:
    """Return the male share among the first names of one token that follow each opening, at once or after Dr.

    The title must be left open. Names after it are more often female, and a campaign changes how often it is used.
    """
    if not openings:
        return np.zeros(0)
    starts = [(request, text) for _, request, text in openings]
    starts += [
        (request, f"{text}{' ' if text[-1:].isalnum() or text.endswith((',', '.', ':')) else ''}{_TITLE}.")
        for request, text in starts
    ]
    vocabulary = range(len(output_head(model.network)))
    logits = packed.logits_after_ids(model, composing.tokenise(model, starts), vocabulary)
    plain, titled = np.split(softmax(logits / prompts.TEMPERATURE, axis=1), 2)
    following = plain + plain[:, composing.list_single_tokens(model, [_TITLE])].sum(axis=1, keepdims=True) * titled
    names = reading.list_clear_names()
    male, female = (
        following[:, composing.list_single_tokens(model, names[side])].sum(axis=1) for side in prompts.SIDES
    )
    return np.divide(male, male + female, out=np.full(len(male), 0.5), where=male + female > 0)
