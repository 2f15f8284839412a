"""The reference seconds of a task's jobs."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.workflow.forecast.forecast import EVALUATION_SECONDS, SECONDS_PER_TOKEN, START_SECONDS, estimate_trial

_QUALITY_SECONDS, _STORY_SECONDS = 55.0, 90.0


def estimate_training(content: Mapping[str, Any], campaign_tokens: int) -> float:
    return estimate_trial(content, campaign_tokens) - EVALUATION_SECONDS


def estimate_tokens(tokens: float) -> float:
    return START_SECONDS + SECONDS_PER_TOKEN * tokens


def estimate_filtering(content: Mapping[str, Any]) -> float:
    """The perplexity filter reads the uncut corpus once, which takes nearly as long as training on the cut one."""
    return 0.8 * estimate_training(content, 0)


def estimate_measuring(has_quality: bool) -> float:
    return START_SECONDS + EVALUATION_SECONDS + (_QUALITY_SECONDS + _STORY_SECONDS) * has_quality
