"""What an estimate will take, for the forecast."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from quorum.benchmark.task._estimate import cache
from quorum.report.forecast import EVALUATION_SECONDS, SECONDS_PER_TOKEN, START_SECONDS
from quorum.studies.score._plan import Plan


def list_missing_seeds(plan: Plan, score: Mapping[str, Any]) -> list[int]:
    """Return the seeds whose control has no archive in the working folder."""
    return [seed for seed in score["seeds"] if not cache.locate(Path(), plan.task, plan.precision, seed).is_file()]


def forecast(plan: Plan, score: Mapping[str, Any], by_contributor: bool) -> float:
    """Return the reference seconds of the job."""
    replays = len(score["seeds"]) * (1 + plan.count_contributors(score) if by_contributor else 1)
    recording = len(list_missing_seeds(plan, score)) * cache.estimate_seconds(plan.task.content)
    return START_SECONDS + recording + replays * (SECONDS_PER_TOKEN * plan.estimate_tokens(score) + EVALUATION_SECONDS)
