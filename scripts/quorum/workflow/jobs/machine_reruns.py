"""Decide when the machine is measured again, and which jobs that repeats. This uses Snakemake's internals.

A job that reads the machine's table waits for it, but is not repeated because the table is new: another device or
matrix library changes a result only by rounding. Instead:

- The machine is measured again before a job runs the model, if the table is of another machine or other settings.
- A job that takes its precision from the table records it. It is repeated if the configuration names another one, or
  if further such jobs are about to run in another one, so that no study and no estimate mixes two precisions.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Any

from quorum.workflow import hardware, machine_table

MARK = "#dtype:"
"""Begins the entry with a job's precision, among the inputs in its record."""
_RULE = "measure_precision"
_TABLE = "/machine/precision.parquet"
"""The study axes has a copy in each of its folders."""
_AUTO = "auto"


def describe_precision(job: Any) -> list[str]:
    """Return the entry for the record of a finished job; none unless the table has decided its precision."""
    choice = machine_table.read_choice(str(job.input.precision)) if _follows_table(job) else None
    return [MARK + choice.dtype] if choice else []


async def plan(dag: Any, update_needrun: Callable[[], Awaitable[None]]) -> None:
    """Let Snakemake's `update_needrun` find the jobs to run, under the rules above."""
    writers = [job for job in dag.jobs if any(map(_is_table, job.output))]
    waiting = {writer: dag.depending[writer] for writer in writers}
    readers = {job for jobs in waiting.values() for job in jobs} - set(writers)
    for path in (path for job in readers for path in job.input if _is_table(path)):
        path.flags["ancient"] = True
    # Snakemake repeats all that depends on a job that runs, even through an ancient file if that is missing.
    for writer, jobs in waiting.items():
        dag.depending[writer] = {job: paths for job, paths in jobs.items() if job not in readers}
    try:
        await update_needrun()
        measuring = next((job for job in writers if job.rule.name == _RULE), None)
        if measuring and (outdated := _list_outdated(dag, measuring, readers)):
            for job in outdated:
                dag.reason(job).software_stack_changed = True
            await update_needrun()
    finally:
        dag.depending.update(waiting)


def _list_outdated(dag: Any, measuring: Any, readers: set[Any]) -> list[Any]:
    """Return the finished jobs that have to run again, which may include the measuring one."""
    device = measuring.params.model["device"]
    wanted = measuring.params.fine_tune["dtype"]
    # The nodes of a cluster are unknown here, so only the settings can outdate their table.
    is_here = dag.workflow.local_exec or dag.workflow.dryrun
    stored = machine_table.read_choice(str(measuring.output.table))
    is_valid = stored is not None and wanted in (_AUTO, stored.dtype)
    if stored and is_valid and is_here:
        is_valid = (stored.machine, stored.device) == (
            machine_table.identify_machine(),
            hardware.resolve_device(device),
        )

    followers = list(filter(_follows_table, readers))
    finished = {job: _find_precision(job, stored) for job in followers if not dag.needrun(job)}
    upcoming = wanted
    if wanted == _AUTO:
        if len(finished) == len(followers) or not any(finished.values()):
            finished = {}
        elif stored and is_valid and not dag.needrun(measuring):
            upcoming = stored.dtype
        elif is_here:
            upcoming = hardware.probe_precision(device)
    outdated = [job for job, dtype in finished.items() if dtype and dtype != upcoming]

    is_needed = outdated or any(dag.needrun(job) and (_runs_model(job) or not stored) for job in readers)
    return [*outdated, measuring] if is_needed and not is_valid and not dag.needrun(measuring) else outdated


def _find_precision(job: Any, stored: machine_table.Choice | None) -> str:
    """Return the precision that a job has run in. Without a record it is the table's, or empty if there is none."""
    entries = (entry for path in job.output for entry in job.dag.workflow.persistence.input(path) or ())
    recorded = (entry.removeprefix(MARK) for entry in entries if entry.startswith(MARK))
    return next(recorded, stored.dtype if stored else "")


def _is_table(path: Any) -> bool:
    return str(path).endswith(_TABLE)


def _runs_model(job: Any) -> bool:
    return bool(job.input.get("model")) and _is_table(job.input.get("precision"))


def _follows_table(job: Any) -> bool:
    """The jobs of a score have their precision as a wildcard, and so keep their files for each one."""
    return _runs_model(job) and job.wildcards.get("precision", _AUTO) == _AUTO
