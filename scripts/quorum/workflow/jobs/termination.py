"""End a run on SIGTERM, however often the signal arrives and whichever of the run's processes it reaches."""

from __future__ import annotations

import os
import signal
import threading
from types import FrameType

GRACE_SECONDS = 20
"""The time that running jobs get to end by themselves, for example to cache the API responses in flight."""


def guard(is_local: bool) -> None:
    """Run Snakemake's SIGTERM handler once, in a thread. Call this from the main thread, after the scheduler exists.

    The handler takes the scheduler's locks, so it deadlocks if it interrupts the scheduler or itself. It then waits for
    the running jobs, which may not have received the signal. A local run therefore exits after GRACE_SECONDS, and its
    jobs stop when they notice that (`run_lock.follow`).
    """
    stop_scheduler = signal.getsignal(signal.SIGTERM)
    if not callable(stop_scheduler):
        raise TypeError("Snakemake has installed no handler")

    def handle(number: int, frame: FrameType | None) -> None:
        # Not SIG_IGN, which a job that is just starting would inherit.
        signal.signal(number, lambda *_: None)
        if is_local:
            signal.signal(signal.SIGALRM, lambda *_: os._exit(128 + number))
            signal.alarm(GRACE_SECONDS)
        threading.Thread(target=stop_scheduler, args=(number, None), daemon=True).start()

    signal.signal(signal.SIGTERM, handle)
