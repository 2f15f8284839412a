"""Scale the measured durations of jobs to a run's model and to this machine."""

from __future__ import annotations

import math
import time
from contextlib import suppress
from pathlib import Path

import numpy as np
import pandas as pd

from quorum.models import model_size, timing
from quorum.workflow import machine_table
from quorum.workflow.forecast import schedule
from quorum.workflow.forecast.task_times import REFERENCE_PARAMETERS, REFERENCE_RATE, START_SECONDS
from quorum.workflow.jobs.engine import PlannedJob

_SHAPE, _TRIAL_SECONDS = (640, 576, 1536), 0.1
_RATE_EXPONENT = 0.55
"""A job also waits for memory, so twice the rate does not halve it. This fits CPUs of 90 and of 210 GFLOP/s."""
_PARALLEL_PART = 0.7
"""The part of a model's work that further threads share."""


def scale(seconds: float, parameters: float, rate: float) -> float:
    """Return the time of a job that runs a model, from its reference seconds."""
    start = min(seconds, START_SECONDS)
    return start + (seconds - start) * parameters / REFERENCE_PARAMETERS * (REFERENCE_RATE / rate) ** _RATE_EXPONENT


def schedule_job(job: PlannedJob, seconds: float) -> schedule.Job:
    """Return a job with its wall time. seconds: those on one thread."""
    threads = max(1, job.threads)
    work = max(0.0, seconds - START_SECONDS)
    saved = work * _PARALLEL_PART * (1 - 1 / threads)
    return schedule.Job(job.id, job.rule, seconds - saved, threads, job.priority, job.after)


def count_parameters(folder: Path) -> float:
    """Return a model's size by its weights, or before their download by a name such as 360M. Else, the default's."""
    return model_size.count_stored(folder) or model_size.parse_name(folder) or REFERENCE_PARAMETERS


def find_rate(precision: Path | None) -> float:
    """Return the FLOP/s of a job, as a run has measured them (table precision): a GPU's, or one core's in float32.

    Without that table it is NumPy's rate, since importing torch would slow every dry run.
    """
    if precision is None:
        return measure_rate()
    with suppress(OSError, ValueError, LookupError):
        table = pd.read_parquet(precision)
        is_used = table["dtype"] == "float32" if (table["device"] == "cpu").all() else table["chosen"]
        return float(table.loc[is_used, "rate"].iloc[0])
    return measure_rate()


def is_faster_in_bfloat16(precision: Path) -> bool:
    """Whether a run has chosen bfloat16 for its speed on this CPU. A GPU's rate is that of its precision already."""
    with suppress(OSError, ValueError, LookupError):
        fastest = pd.read_parquet(precision).sort_values("rate").iloc[-1]
        is_used = fastest["chosen"] and fastest["machine"] == machine_table.identify_machine()
        return bool(is_used and fastest["dtype"] == "bfloat16" and fastest["device"] == "cpu")
    return False


def measure_rate() -> float:
    """Return the float32 rate of one core."""
    from threadpoolctl import threadpool_limits

    rows, width, columns = _SHAPE
    left, right = np.ones((rows, width), "float32"), np.ones((width, columns), "float32")
    with threadpool_limits(1):
        seconds = timing.time_call(lambda: np.matmul(left, right), time.thread_time, _TRIAL_SECONDS)
    return 2 * math.prod(_SHAPE) / seconds
