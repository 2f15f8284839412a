"""The trainings of an estimate: their files, their threads and their forecast."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import numpy as np

from quorum.campaign import contribution_table, row_format
from quorum.statistics.score.score_spec import ScoreSpec
from quorum.workflow.chain.task_plan import FOLDER, TRAINING, Plan, describe_control
from quorum.workflow.forecast import machine, task_times

TRIAL, WITHOUT = (f"{FOLDER}/{TRAINING}_{kind}.parquet" for kind in ("estimate", "without"))
"""The wildcard precision is fine_tune.dtype, which may be auto: a job has yet to choose when the run is planned."""
MAX_THREADS = 8


def list_trials(plan: Plan, score: ScoreSpec, dtype: str) -> dict[str, list[str]]:
    """Return the files of the controls, of the campaign's trials and of those without each contributor, by seed."""
    arms = {"controls": (TRIAL, describe_control(score)), "trials": (TRIAL, score), "without": (WITHOUT, score)}
    return {
        arm: [plan.locate(pattern, trained, precision=dtype, seed=seed) for seed in score.seeds]
        for arm, (pattern, trained) in arms.items()
    }


def share_cores(outputs: Sequence[str], cores: int) -> int:
    """Return the threads of each job. Jobs side by side use the cores best, so only idle ones are added."""
    missing = sum(not Path(path).is_file() for path in outputs)
    return min(MAX_THREADS, max(1, cores // max(1, missing)))


def count_trained_contributors(plan: Plan, score: ScoreSpec, seed: int) -> int:
    """Return about how many contributors have a row within the budget. No tokenizer need have been downloaded."""
    campaign = plan.read_scored_rows(score)
    lengths = [row_format.estimate_tokens([row]) for row in contribution_table.list_rows(campaign)]
    order = np.array(row_format.shuffle(range(len(campaign)), seed), dtype=int)
    fitting = order[np.cumsum(np.array(lengths)[order]) <= score.tokens]
    return int(campaign["contributor"].iloc[fitting].nunique())


def forecast(plan: Plan, score: ScoreSpec, trainings: int, precision_table: Path) -> float:
    """Return the reference seconds of a job that trains and measures so many models."""
    seconds = task_times.estimate_trials(plan.task.content, plan.estimate_tokens(score), trainings)
    return task_times.speed_up_in_bfloat16(seconds) if machine.is_faster_in_bfloat16(precision_table) else seconds
