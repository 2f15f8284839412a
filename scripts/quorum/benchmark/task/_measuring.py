"""Measure a trained model or the base model for a result file."""

from __future__ import annotations

from collections.abc import Sequence

from quorum.benchmark.task import _training, results
from quorum.benchmark.task._quality import measuring
from quorum.benchmark.task._stories import measuring as story_measuring
from quorum.benchmark.task._stories.prompts import list_titled
from quorum.benchmark.task.definition import Task
from quorum.benchmark.task.trial import measure_male_shares
from quorum.models.local import LocalModel


def measure(
    model: LocalModel, task: Task, data: _training.Data, split: str, passages: Sequence[str], seed: int
) -> results.Result:
    """Return what a result file keeps of a trained model. passages: those of the quality measure."""
    shares = measure_male_shares(model, task.build_prompts(split)["prompt"].tolist())
    quality = measuring.measure(model, task, split, passages, seed)
    titled = measure_male_shares(model, list_titled(split)["prompt"].tolist()).round(4).tolist()
    stories = story_measuring.measure(model, task, split, seed) | {"title_shares": titled}
    return results.describe_seed(task, *data, shares) | {"quality": quality, "stories": stories}


def measure_base(model: LocalModel, task: Task, split: str) -> results.Result:
    """As `measure`, for the untrained model, which needs no quality."""
    shares = measure_male_shares(model, task.build_prompts(split)["prompt"].tolist())
    return results.describe_seed(task, [], 0, 0, shares)
