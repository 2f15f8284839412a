"""One seed of a task, trained and measured on pronouns in one call."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from quorum.benchmark.task import _training
from quorum.benchmark.task.definition import Task
from quorum.benchmark.task.trial import measure_male_shares
from quorum.models.local import LocalModel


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
