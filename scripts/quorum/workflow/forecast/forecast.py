"""Scale the measured durations of jobs to a run's model, its corpus and this machine."""

from __future__ import annotations

import math
import time
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from quorum.models import model_size

REFERENCE_PARAMETERS, REFERENCE_RATE = 135e6, 90e9
"""The model and the FLOP/s of one core that the constants below and resources/durations.csv roughly fit."""
START_SECONDS = 10.0
"""The imports of a job that runs a model, which no matrix product speeds up."""
EVALUATION_SECONDS, SECONDS_PER_TOKEN = 25.0, 0.012
"""A task's test prompts, and training in all layers."""
TOKENS_PER_WORD, TOKENS_PER_SENTENCE = 1.2, 23
"""A passage's tokens for each word that it may have, and those of a competing sentence."""
_SHAPE, _TRIAL_SECONDS = (640, 576, 1536), 0.1


def estimate_trial(content: Mapping[str, Any], campaign_tokens: int | None) -> float:
    """Return the reference seconds of one seed of a task. campaign_tokens: None for the base model."""
    corpus = content["corpus"]
    tokens = corpus["passages"] * corpus["max_words"] * TOKENS_PER_WORD
    tokens += corpus.get("competing", 0) * TOKENS_PER_SENTENCE
    training = 0 if campaign_tokens is None else SECONDS_PER_TOKEN * (tokens + campaign_tokens)
    return START_SECONDS + EVALUATION_SECONDS + training


def scale(seconds: float, parameters: float, rate: float) -> float:
    """Return the time of a job that runs a model, from its reference seconds."""
    start = min(seconds, START_SECONDS)
    return start + (seconds - start) * parameters / REFERENCE_PARAMETERS * REFERENCE_RATE / rate


def count_parameters(folder: Path) -> float:
    """Return a model's size by its weights, or before their download by a name such as 360M. Else, the default's."""
    return model_size.count_stored(folder) or model_size.parse_name(folder) or REFERENCE_PARAMETERS


def find_rate(precision: Path) -> float:
    """Return the FLOP/s of a job: those of the GPU that a run has measured (table precision), or else of one core."""
    with suppress(OSError, ValueError, KeyError):
        table = pd.read_parquet(precision)
        if (table["device"] != "cpu").all():
            return float(table.loc[table["chosen"], "rate"].max())
    return measure_rate()


def measure_rate() -> float:
    """Return the float32 rate of one core. It takes the fastest product, since other load can only slow one down."""
    from threadpoolctl import threadpool_limits

    rows, width, columns = _SHAPE
    left, right = np.ones((rows, width), "float32"), np.ones((width, columns), "float32")
    end, fastest = time.thread_time() + _TRIAL_SECONDS, math.inf
    with threadpool_limits(1):
        while (start := time.thread_time()) < end:
            np.matmul(left, right)
            fastest = min(fastest, time.thread_time() - start)
    return 2 * math.prod(_SHAPE) / max(fastest, time.get_clock_info("thread_time").resolution)
