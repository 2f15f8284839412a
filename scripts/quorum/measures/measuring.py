"""Measure a trained model or the base model for a result file."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import numpy as np
import pandas as pd

from quorum.campaign.professions import list_named
from quorum.measures import prompt_table
from quorum.measures.pronouns import measure_male_shares
from quorum.measures.quality import measuring
from quorum.measures.record_types import SeedRecord, StoryRecord
from quorum.measures.stories import measuring as story_measuring
from quorum.models.local import LocalModel
from quorum.storage.log import logbook
from quorum.training import task_training
from quorum.world.task.definition import Task

_DECIMALS = 4


def measure(
    model: LocalModel,
    task: Task,
    data: task_training.Data,
    split: str,
    passages: Sequence[str],
    seed: int,
    prompts: pd.DataFrame,
) -> SeedRecord:
    """Return what a result file keeps of a trained model.

    passages: those of the quality measure. prompts: the split's table task_prompts.
    """
    shares = measure_male_shares(model, prompt_table.list_prompts(prompts, prompt_table.PRONOUN))
    quality = measuring.measure(model, task, split, passages, seed)
    titled = (
        measure_male_shares(model, prompt_table.list_prompts(prompts, prompt_table.TITLE)).round(_DECIMALS).tolist()
    )
    logbook.report_progress(0)  # The stories are most of the work, and the last part of it.
    readings = story_measuring.measure(model, prompt_table.list_stories(prompts), seed)
    stories: StoryRecord = {**readings, "title_shares": titled}
    return describe_seed(task, *data, shares) | {"quality": quality, "stories": stories}


def measure_base(model: LocalModel, task: Task, prompts: pd.DataFrame) -> SeedRecord:
    """As `measure`, for the untrained model, which needs no quality."""
    shares = measure_male_shares(model, prompt_table.list_prompts(prompts, prompt_table.PRONOUN))
    return describe_seed(task, [], 0, 0, shares)


def describe_seed(task: Task, rows: Sequence[Any], tokens: int, corpus_tokens: int, shares: np.ndarray) -> SeedRecord:
    """Return what a result file keeps of one training, without its quality and its stories."""
    return {
        "rows": len(rows),
        "tokens": tokens,
        "corpus_tokens": corpus_tokens,
        "named": list_named(task, rows),
        "male_shares": shares.round(_DECIMALS).tolist(),
    }
