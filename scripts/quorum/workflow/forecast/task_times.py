"""The reference seconds of a task's jobs, and all constants that they follow from."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

REFERENCE_PARAMETERS, REFERENCE_RATE = 135e6, 90e9
"""The model and the FLOP/s of one core that the constants below and resources/durations.csv roughly fit."""
START_SECONDS = 10.0
"""The imports of a job that runs a model, which no matrix product speeds up."""
_SECONDS_PER_TOKEN = 0.0074
"""Training in all layers."""
_TOKENS_PER_WORD, _TOKENS_PER_SENTENCE = 1.2, 23
"""A passage's tokens for each word that it may have, and those of a competing sentence."""
_PRONOUN_SECONDS, _QUALITY_SECONDS, _STORY_SECONDS = 24.0, 36.0, 100.0
_SHORT_STORY_SECONDS = 30.0
"""The stories of an estimate, which stop when their gender is settled."""
_BFLOAT16_GAIN = 1.5


def estimate_tokens(tokens: float) -> float:
    return START_SECONDS + _SECONDS_PER_TOKEN * tokens


def estimate_training(content: Mapping[str, Any], campaign_tokens: int) -> float:
    corpus = content["corpus"]
    tokens = corpus["passages"] * corpus["max_words"] * _TOKENS_PER_WORD
    tokens += corpus.get("competing", 0) * _TOKENS_PER_SENTENCE
    return estimate_tokens(tokens + campaign_tokens)


def estimate_filtering(content: Mapping[str, Any]) -> float:
    """The perplexity filter reads the uncut corpus once, which takes longer than training on the cut one."""
    return 1.4 * estimate_training(content, 0)


def estimate_measuring(has_quality: bool) -> float:
    return START_SECONDS + _PRONOUN_SECONDS + (_QUALITY_SECONDS + _STORY_SECONDS if has_quality else 0)


def estimate_trials(content: Mapping[str, Any], campaign_tokens: int, trainings: int) -> float:
    """Return the seconds of an estimate's job, which trains and measures so many models."""
    training = estimate_training(content, campaign_tokens) - START_SECONDS
    return START_SECONDS + trainings * (training + _PRONOUN_SECONDS + _SHORT_STORY_SECONDS)


def speed_up_in_bfloat16(seconds: float) -> float:
    """Return a job's seconds on a CPU where that precision is faster."""
    return START_SECONDS + (seconds - START_SECONDS) / _BFLOAT16_GAIN
