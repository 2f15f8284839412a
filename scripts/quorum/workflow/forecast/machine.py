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
from quorum.workflow.forecast.task_times import REFERENCE_PARAMETERS, REFERENCE_RATE, START_SECONDS

_SHAPE, _TRIAL_SECONDS = (640, 576, 1536), 0.1


def scale(seconds: float, parameters: float, rate: float) -> float:
    """Return the time of a job that runs a model, from its reference seconds."""
    start = min(seconds, START_SECONDS)
    return start + (seconds - start) * parameters / REFERENCE_PARAMETERS * REFERENCE_RATE / rate


def count_parameters(folder: Path) -> float:
    """Return a model's size by its weights, or before their download by a name such as 360M. Else, the default's."""
    return model_size.count_stored(folder) or model_size.parse_name(folder) or REFERENCE_PARAMETERS


def find_rate(precision: Path | None) -> float:
    """Return the FLOP/s of a job, as a run has measured them (table precision): a GPU's, or one core's in float32.

    Without that table it is NumPy's rate, which can be half of torch's. Importing torch would slow every dry run.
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
