"""Time a short computation, also with a clock that advances in ticks of many milliseconds."""

from __future__ import annotations

from collections.abc import Callable
from itertools import pairwise


def time_call(work: Callable[[], object], clock: Callable[[], float], seconds: float, calls: int = 1) -> float:
    """Return the seconds of one call, after repeating it for more than `seconds` and at least `calls` times.

    That is the fastest call, because other load can only slow one down. A coarse clock, such as the thread clock of
    Windows, cannot time a single call, and gives the mean.
    """
    is_fine = clock() < clock() < clock()
    readings = [clock()]
    while readings[-1] - readings[0] <= seconds or len(readings) <= calls:
        work()
        readings.append(clock())
    durations = [end - start for start, end in pairwise(readings)]
    return min(durations) if is_fine else sum(durations) / len(durations)
