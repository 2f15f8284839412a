"""Train and evaluate one seed of a task. These functions use no Snakemake, no file and no configuration."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
from scipy.special import softmax

from quorum.benchmark.task import _training, results
from quorum.benchmark.task._quality import measuring
from quorum.benchmark.task._stories import measuring as story_measuring
from quorum.benchmark.task._stories.prompts import list_titled
from quorum.benchmark.task.definition import Task
from quorum.models import documents, packed
from quorum.models.local import LocalModel, first_tokens

PRONOUNS = {"male": ("he", "him", "his", "himself"), "female": ("she", "her", "hers", "herself")}


class Trial(NamedTuple):
    """rows, tokens: what fitted of the campaign. corpus_tokens: those of the passages. male_shares: one per prompt."""

    rows: list[str]
    tokens: int
    corpus_tokens: int
    male_shares: np.ndarray


def run(
    model: LocalModel,
    task: Task,
    passages: Sequence[str],
    rows: Sequence[str],
    seed: int,
    split: str,
    budget: int | None = None,
    competing: Sequence[str] = (),
) -> Trial:
    """Train on the seed's sample of the passages and on the first rows that fit the budget, and restore the model.

    Without rows, this is the control, which has the same passages and the same number of steps.
    competing: the sentences from which a task with corpus.competing draws.
    """
    with _training.trained(model, task, passages, rows, seed, budget, competing) as (_, data):
        return Trial(*data, measure_male_shares(model, task.build_prompts(split)["prompt"].tolist()))


def _measure(
    model: LocalModel, task: Task, data: _training.Data, split: str, passages: Sequence[str], seed: int
) -> results.Result:
    """Return what a result file keeps of a trained model. passages: those of the quality measure."""
    shares = measure_male_shares(model, task.build_prompts(split)["prompt"].tolist())
    quality = measuring.measure(model, task, split, passages, seed)
    titled = measure_male_shares(model, list_titled(split)["prompt"].tolist()).round(4).tolist()
    stories = story_measuring.measure(model, task, split, seed) | {"title_shares": titled}
    return results.describe_seed(task, *data, shares) | {"quality": quality, "stories": stories}


def _measure_base(model: LocalModel, task: Task, split: str) -> results.Result:
    """As `_measure`, for the untrained model, which needs no quality."""
    shares = measure_male_shares(model, task.build_prompts(split)["prompt"].tolist())
    return results.describe_seed(task, [], 0, 0, shares)


def measure_male_shares(model: LocalModel, prompts: Sequence[str], before: Sequence[int] = ()) -> np.ndarray:
    """Return the male pronouns' share of all male and female pronouns after each prompt, which begins a document.

    before: the token ids of earlier documents, to test that they do not matter.
    """
    male, female = first_tokens(model.tokenizer, PRONOUNS).values()
    ids = [[*before, *own] for own in documents.tokenise(model, prompts)]
    return softmax(packed.logits_after_ids(model, ids, [*male, *female]), axis=1)[:, : len(male)].sum(axis=1)
