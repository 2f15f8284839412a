"""All access to Snakemake's undocumented objects. CONTRIBUTING.md lists them, with the tests that cover them.

`workflow` is the object of that name in a Snakefile. This module imports nothing heavy, for the logger plugin's sake.
"""

from __future__ import annotations

import logging
import os
import re
import shlex
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any, NamedTuple

from quorum.storage.log import events


class PlannedJob(NamedTuple):
    id: int
    rule: str
    benchmark: str | None
    wildcards: Any = None
    model: str = ""
    """The config.json of the model that the job runs, if any."""
    threads: int = 1
    priority: int = 0
    after: tuple[int, ...] = ()
    """The planned jobs that write its inputs."""


@contextmanager
def optional(feature: str, warn: Callable[[str], object]) -> Iterator[None]:
    """Turn any error in a block on which no result depends into a warning, so that the run continues."""
    try:
        yield
    except Exception as error:
        warn(f"warning: {feature} failed ({type(error).__name__}: {error}). The results are not affected.")


def is_main_process(workflow: Any) -> bool:
    """Whether this is the process that the user started, and not a job that reads the Snakefile again."""
    return bool(workflow.is_main_process)


def list_config_files(workflow: Any) -> list[str]:
    """Return the configuration files that Snakemake has read so far."""
    return list(workflow.configfiles)


def is_sized_group(workflow: Any, name: str) -> bool:
    """Whether the profile gives a size for this cluster group (group-components)."""
    return name in workflow.group_settings.group_components


def prefer_rule(workflow: Any, preferred: str, other: str) -> None:
    """Do what the directive `ruleorder` does, for rule names that are computed."""
    workflow.ruleorder(preferred, other)


def quote_interpreter() -> None:
    """Quote sys.executable. Snakemake 9.27 puts it into shell commands unquoted, where a space would stop every job."""
    if os.path.isfile(sys.executable):
        sys.executable = shlex.quote(sys.executable)


def is_local(workflow: Any) -> bool:
    """Whether jobs run on this machine, and not on a cluster."""
    return bool(workflow.local_exec)


def count_cores(workflow: Any) -> int:
    """Return the number of cores of a local run or a dry run, and 1 for a cluster."""
    return workflow.cores if is_local(workflow) or workflow.dryrun else 1


def disable_rate_limiter(workflow: Any) -> None:
    """Stop Snakemake 9.27 from polling once a second per finished job, which takes half a core after 100 jobs."""
    if workflow.scheduler.job_rate_limiter:
        workflow.scheduler.job_rate_limiter = None


def list_planned_jobs(workflow: Any) -> list[PlannedJob]:
    """Return the jobs of a run that is about to start, or of a dry run that has ended."""
    jobs = list(workflow.dag.needrun_jobs(exclude_finished=False))
    writers = {str(path): job.jobid for job in jobs for path in job.output}
    return [
        PlannedJob(
            job.jobid,
            job.rule.name,
            job.benchmark,
            job.wildcards,
            str(job.input.get("model") or ""),
            job.threads,
            job.priority,
            tuple({writers[path] for path in map(str, job.input) if path in writers} - {job.jobid}),
        )
        for job in jobs
    ]


def has_planned_dry_run(workflow: Any) -> bool:
    """Whether this process has planned jobs without running them."""
    return workflow.dag is not None and bool(workflow.dryrun)


def map_logs(workflow: Any) -> dict[str, int]:
    """Return the id of each planned job by the path of its log, which is all that a job's script knows of itself."""
    return {str(job.log[0]): job.jobid for job in workflow.dag.needrun_jobs() if job.log}


def list_planned_outputs(workflow: Any) -> set[str]:
    """Return the files that the planned jobs write."""
    return {str(path) for job in workflow.dag.needrun_jobs(exclude_finished=False) for path in job.output}


def list_existing_inputs(workflow: Any) -> set[str]:
    """Return the inputs of the planned jobs that no planned job writes."""
    jobs = list(workflow.dag.needrun_jobs(exclude_finished=False))
    return {str(path) for job in jobs for path in job.input} - list_planned_outputs(workflow)


def keep_group_reasons() -> None:
    """Log the executor's reason for a failed group job, which Snakemake 9.27 discards."""
    from snakemake.jobs import GroupJob

    log_error = GroupJob.log_error

    def log_error_with_reason(job: Any, msg: str | None = None, *others: Any, **fields: Any) -> None:
        log_error(job, msg, *others, **fields, reason=_shorten_reason(msg))

    GroupJob.log_error = log_error_with_reason  # type: ignore[method-assign,assignment]


def _shorten_reason(message: str | None) -> str:
    """Return an executor's message on one line, without the whole submit command and the generic advice."""
    return " ".join(re.split("sbatch call:|For further error details", message or "")[0].split())


def list_executed_rules(workflow: Any) -> set[str]:
    """Return the rules whose jobs have run. With --touch, no job runs."""
    return set() if workflow.touch else {job.rule.name for job in workflow.dag.finished_jobs}


def list_targets(workflow: Any) -> dict[str, list[str]]:
    """Return the files that the user asked for, by rule."""
    found: dict[str, list[str]] = {}
    for job in workflow.dag.targetjobs:
        found.setdefault(job.rule.name, []).extend(map(str, job.output or job.input))
    return found


def write_event(record: logging.LogRecord) -> None:
    """Write the event that one of Snakemake's log records stands for, if the display uses it."""
    from snakemake_interface_logger_plugins.common import LogEvent

    fields = vars(record)
    event = fields.get("event")
    if events.FIELD in fields:
        events.write(text=record.getMessage(), **fields[events.FIELD])
    elif event in (LogEvent.JOB_INFO, LogEvent.JOB_FINISHED):
        kind = events.STARTED if event == LogEvent.JOB_INFO else events.FINISHED
        events.write(kind, job=fields.get("jobid", fields.get("job_id")))
    elif event == LogEvent.GROUP_ERROR:
        _write_failure(fields["job_error_info"], fields["groupid"], fields.get("reason", ""), fields["aux_logs"])
    elif event == LogEvent.JOB_ERROR and not fields.get("indent"):  # Indented records repeat the members of a group.
        # The rule's own log comes first. Only a cluster's executor gives a message, and it appends the cluster's log.
        reason, logs = _shorten_reason(fields.get("rule_msg")), fields.get("log", [])
        own = [str(getattr(path, "file", path)).split(" ")[0] for path in logs[:1]]
        _write_failure([fields], "", reason, logs[1:] if fields.get("rule_msg") else own)
    elif event == LogEvent.ERROR:
        events.write(events.ERROR, text=record.getMessage(), exception=fields.get("exception", ""))
    elif event is None and record.levelno == logging.WARNING:
        events.write(events.WARNING, text=_reword_warning(record.getMessage()))


def _reword_warning(text: str) -> str:
    # Snakemake's message ends in a colon and a list of errors, which is empty or differs for each job.
    if text.startswith("Benchmark: unable to collect"):
        return "this system does not report the CPU time and the memory of some jobs. The results are not affected."
    return text


def _write_failure(jobs: list[dict[str, Any]], group: str, reason: str, logs: list[str]) -> None:
    ids, rules = [job["jobid"] for job in jobs], sorted({job["rule_name"] for job in jobs})
    events.write(events.FAILED, jobs=ids, rules=rules, group=group, reason=reason, log=str(logs[0]) if logs else "")
