"""Keep a download until another pin's has replaced it. This uses Snakemake's undocumented objects.

The outputs of a download rule are flagged with update(), so that Snakemake does not delete them first. After a failure,
Snakemake 9.27 would copy a backup over each, whose new date repeats all later jobs. It would also record the job as
finished, so that the old file passes for the one of a new pin. If the patch against that fails, no download is
replaced.

Snakemake would also repeat a download whose script has moved or changed, as after an upgrade, which fails offline.
"""

from __future__ import annotations

from collections.abc import AsyncIterator
from functools import cache
from pathlib import Path
from typing import Any

_FOLDER = "resources/retrieved/"


def refuse_replacement(workflow: Any) -> None:
    """End a run that is about to start if it would replace a download, which is unsafe without `protect`."""
    jobs = filter(_is_download, workflow.dag.needrun_jobs())
    if paths := sorted(str(path) for job in jobs for path in job.output if Path(path).exists()):
        raise SystemExit(
            "error: with this version of Snakemake, a failed download could damage the files that it replaces, so no "
            f"job was started. Install the version in Quorum's requirements.txt, or move these away: {', '.join(paths)}"
        )


def _is_download(job: Any) -> bool:
    return bool(job.output) and all(_FOLDER in str(path) and path.flags.get("update") for path in job.output)


@cache
def ignore_code() -> None:
    """Leave a download three reasons to run: a missing output, another parameter, and --force."""
    from snakemake.jobs import Job
    from snakemake.persistence import PersistenceBase

    job_class: Any = Job
    persistence: Any = PersistenceBase
    list_older_than_script = job_class.outputs_older_than_script_or_notebook
    has_other_code = persistence._code_changed
    has_other_inputs = persistence._input_changed

    async def list_outdated(job: Any) -> AsyncIterator[Any]:
        if not _is_download(job):
            async for path in list_older_than_script(job):
                yield path

    job_class.outputs_older_than_script_or_notebook = list_outdated
    persistence._code_changed = lambda self, job, file=None: not _is_download(job) and has_other_code(self, job, file)
    persistence._input_changed = lambda self, job, file=None: (
        not _is_download(job) and has_other_inputs(self, job, file)
    )


@cache
def protect() -> None:
    """Skip the backup and the record of a failed download. Each download renames whole files into place."""
    from snakemake.persistence import PersistenceBase

    persistence: Any = PersistenceBase
    back_up = persistence.backup_output
    restore = persistence.restore_output
    record = persistence.finished
    failed: set[str] = set()

    def backup_output(self: Any, path: Path) -> None:
        if _FOLDER not in str(path):
            back_up(self, path)

    def restore_output(self: Any, path: Path) -> bool:
        if _FOLDER not in str(path):
            return bool(restore(self, path))
        failed.add(str(path))
        return path.exists()

    async def finished(self: Any, job: Any) -> None:
        paths = {str(Path(output)) for output in job.output}
        if failed.isdisjoint(paths):
            await record(self, job)
            return
        failed.difference_update(paths)
        self._clear_cache()
        for output in job.output:
            self._unmark_incomplete(self._get_key(output))

    persistence.backup_output = backup_output
    persistence.restore_output = restore_output
    persistence.finished = finished
