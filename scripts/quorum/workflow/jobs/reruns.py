"""Rerun a job when the content of a source changes, and not its path or date. This uses Snakemake's internals.

A *source* is a job's script, or an input file that no job writes: code, a resource, a model or a user's file. Snakemake
records each input's path. Here a source gets its hash too, so that results survive a move or another installation.
"""

from __future__ import annotations

import os
from collections.abc import AsyncIterator, Collection, Sequence
from functools import cache
from typing import Any

from quorum.storage import file_hashes
from quorum.workflow.jobs import machine_reruns

_MARK = "#sha256:"
_SCRIPT = "script"
_hash_once = cache(file_hashes.hash_file)
"""A file that is edited during a run keeps its earlier hash, so that the next run notices the edit."""


@cache
def depend_on_content() -> None:
    """Change what Snakemake records of a job's inputs, and how it compares them."""
    from snakemake.dag import DAG
    from snakemake.jobs import Job
    from snakemake.persistence import PersistenceBase
    from snakemake.settings.types import RerunTrigger

    dag_class: Any = DAG
    job_class: Any = Job
    persistence_class: Any = PersistenceBase
    update_needrun = dag_class.update_needrun
    list_older_than_script = job_class.outputs_older_than_script_or_notebook
    entries: dict[Any, list[str]] = {}

    def list_entries(persistence: Any, job: Any) -> list[str]:
        if job not in entries:
            entries[job] = _describe_inputs(job)
        return entries[job]

    def list_entries_to_record(persistence: Any, job: Any) -> list[str]:
        return [*list_entries(persistence, job), *machine_reruns.describe_precision(job)]

    def list_recorded(job: Any) -> list[str]:
        records = [_read_record(job.dag.workflow.persistence, path) for path in job.output]
        return (records[0] or []) if records and all(records) else []

    async def ignore_dates(dag: Any, *arguments: Any, **options: Any) -> None:
        for job in (job for job in dag.jobs if job not in entries):
            hashed = _split(list_entries(None, job))[1]
            # Where the record has only a path, or there is no record, the date is all there is to go by.
            if recorded := list_recorded(job):
                for path in (path for path in job.input if path in hashed and path not in recorded):
                    path.flags["ancient"] = True
                # Without this trigger Snakemake compares no records, and the dates of these files are hidden from it.
                if RerunTrigger.INPUT not in dag.workflow.rerun_triggers:
                    dag.reason(job).updated_input.update(_list_edited(recorded, hashed))
        await machine_reruns.plan(dag, lambda: update_needrun(dag, *arguments, **options))

    def has_other_inputs(persistence: Any, job: Any, file: Any = None) -> bool:
        recorded = _read_record(persistence, file)
        return recorded is not None and _differ(recorded, list_entries(persistence, job))

    async def list_older_than_unhashed_script(job: Any) -> AsyncIterator[Any]:
        if list_entries(None, job) and _SCRIPT not in _split(list_recorded(job))[1]:
            async for path in list_older_than_script(job):
                yield path

    dag_class.update_needrun = ignore_dates
    job_class.outputs_older_than_script_or_notebook = list_older_than_unhashed_script
    persistence_class._input = list_entries_to_record
    persistence_class._input_changed = has_other_inputs


def _describe_inputs(job: Any) -> list[str]:
    """Return a path for each input, and PATH#sha256:HASH for a source. An ancient one is meant to rerun nothing."""
    generated = {path for paths in job.dag.dependencies.get(job, {}).values() for path in paths}
    entries = [
        str(path) if path in generated or not os.path.isfile(path) else f"{path}{_MARK}{_hash_once(str(path))}"
        for path in job.input
        if not path.is_ancient
    ]
    # A job with only ancient inputs is a download, whose pin alone decides what it writes.
    if job.rule.script and entries:
        script = job._path_to_source_file(job.rule.script).get_path_or_uri(secret_free=True)
        entries.append(f"{_SCRIPT}{_MARK}{_hash_once(script)}")
    return entries


def _read_record(persistence: Any, output: Any) -> list[str] | None:
    """Return the entries of the inputs that an output was made from, or None without a record."""
    recorded = persistence.input(output)
    return recorded and [entry for entry in recorded if not entry.startswith(machine_reruns.MARK)]


def _list_edited(recorded: Sequence[str], hashes: dict[str, str]) -> list[str]:
    """Return the sources whose content the record lacks. Snakemake's own record has no hashes, and leaves the dates."""
    paths_before, hashes_before = _split(recorded)
    known = set(_list_contents(hashes_before, ()))
    unknown = [path for path, digest in hashes.items() if (os.path.basename(path), digest) not in known]
    return [path for path in unknown if path not in paths_before] if known else []


def _split(entries: Sequence[str]) -> tuple[set[str], dict[str, str]]:
    """Return the paths without a hash, and the hashes by path."""
    parts = [entry.rpartition(_MARK) for entry in entries]
    return {rest for _, mark, rest in parts if not mark}, {path: digest for path, mark, digest in parts if mark}


def _differ(recorded: Sequence[str], current: Sequence[str]) -> bool:
    paths_before, hashes_before = _split(recorded)
    paths_now, hashes_now = _split(current)
    if not hashes_before:
        # Snakemake's own record, which has no script, and has the ancient inputs too.
        return not (paths_now | hashes_now.keys()) - {_SCRIPT} <= paths_before
    # A file is generated in one plan and a source in another, if the job that writes it cannot run there.
    by_path = paths_before | paths_now
    if not by_path <= (paths_before | hashes_before.keys()) & (paths_now | hashes_now.keys()):
        return True
    return _list_contents(hashes_before, by_path) != _list_contents(hashes_now, by_path)


def _list_contents(hashes: dict[str, str], without: Collection[str]) -> list[tuple[str, str]]:
    """A file's name counts, since it may decide the format or stand in the output. Its folder does not."""
    return [(os.path.basename(path), digest) for path, digest in hashes.items() if path not in without]
