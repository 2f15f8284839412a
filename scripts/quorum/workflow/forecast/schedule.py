"""Play a run's jobs through on its cores, in the order in which Snakemake would start them."""

from __future__ import annotations

import heapq
from collections import defaultdict
from collections.abc import Collection, Sequence
from typing import NamedTuple


class Job(NamedTuple):
    """seconds: its wall time with so many threads. after: the ids of the jobs whose outputs it needs."""

    id: int
    rule: str
    seconds: float
    threads: int = 1
    priority: int = 0
    after: Sequence[int] = ()


def simulate(jobs: Collection[Job], cores: int, running: Collection[int] = ()) -> float:
    """Return the wall time of these jobs. One that they name in `after`, but that is not among them, has ended."""
    ids = {job.id for job in jobs}
    missing = {job.id: 0 if job.id in running else len(ids.intersection(job.after)) for job in jobs}
    waiting = defaultdict[int, list[Job]](list)
    for job in jobs:
        for earlier in set(job.after) if missing[job.id] else ():
            waiting[earlier].append(job)
    # A queue for each number of threads, so that a job that does not fit yet holds up no smaller one.
    ready = defaultdict[int, list[tuple[int, float, int]]](list)
    active = [(job.seconds, job.id, min(job.threads, cores)) for job in jobs if job.id in running]
    heapq.heapify(active)

    def enqueue(job: Job) -> None:
        heapq.heappush(ready[min(job.threads, cores)], (-job.priority, -job.seconds, job.id))

    for job in jobs:
        if not missing[job.id] and job.id not in running:
            enqueue(job)
    now = 0.0
    free = cores - sum(threads for _, _, threads in active)
    while active or any(ready.values()):
        if fitting := [(queue[0], threads) for threads, queue in ready.items() if queue and threads <= free]:
            _, threads = min(fitting)
            _, negated_seconds, started = heapq.heappop(ready[threads])
            heapq.heappush(active, (now - negated_seconds, started, threads))
            free -= threads
            continue
        now, ended, threads = heapq.heappop(active)
        free += threads
        for job in waiting[ended]:
            missing[job.id] -= 1
            if not missing[job.id]:
                enqueue(job)
    return now
