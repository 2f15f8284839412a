"""Tell the command whether Snakemake has built its targets. This uses Snakemake's undocumented objects.

Snakemake also exits with 0 after dozens of options that build nothing, such as --unlock. They can be abbreviated,
combined or set in a profile, so the command cannot tell from its own arguments.
"""

from __future__ import annotations

import atexit
import os
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

RECEIPT = "QUORUM_RECEIPT"
"""The environment variable with a file, which a run creates if it builds its targets or finds them up to date."""


@contextmanager
def expect_receipt(environment: dict[str, str]) -> Iterator[Path]:
    """Name that file in the environment of a run, and yield its path."""
    with tempfile.TemporaryDirectory(prefix="quorum-") as scratch:
        receipt = Path(scratch, "built")
        environment[RECEIPT] = str(receipt)
        yield receipt


def report_at_exit(workflow: Any) -> None:
    """Create that file when the user's process ends. Snakemake calls onsuccess only if a job has run."""
    # Jobs must not inherit the variable.
    if receipt := os.environ.pop(RECEIPT, ""):
        atexit.register(_write_receipt, workflow, Path(receipt))


def _write_receipt(workflow: Any, receipt: Path) -> None:
    if workflow.execution_settings is None or workflow.dag is None or workflow.dryrun or workflow.touch:
        return
    settings = workflow.dag_settings
    is_partial = settings.until or settings.omit_from or settings.allowed_rules or settings.batch
    if not is_partial and not workflow.remote_execution_settings.immediate_submit and receipt.parent.is_dir():
        receipt.touch()
