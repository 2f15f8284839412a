"""Leave a download as it is when the job that would replace it fails. This uses Snakemake's undocumented objects.

The outputs of a download rule are flagged with update(), so that Snakemake does not delete them first. After a failure,
Snakemake 9.27 would copy a backup over each, whose new date repeats all later jobs. It would also record the job as
finished, so that the old file passes for the one of a new pin.
"""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Any

_FOLDER = "resources/retrieved/"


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
