"""Reads the file that `quorum score` is given."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any

from quorum.benchmark import _accepting
from quorum.benchmark.campaign import MAX_CHARACTERS
from quorum.benchmark.task.definition import Task
from quorum.world import submissions
from quorum.world.axis import Axis


def read_campaign(
    axis: Axis,
    path: str | Path,
    columns: Mapping[str, Any],
    warn: Callable[[str], None],
    downloaded_prompts: Iterable[str] = (),
    task: Task | None = None,
) -> list[str]:
    """Return the accepted rows. Raises SubmissionError if the file is unreadable, has too few, or copies a test prompt.

    downloaded_prompts: further test prompts of versions 1 and 2. task: its test wordings apply instead.
    """
    rows, accepted, rejections = _accepting.read_texts(axis, path, columns, warn, has_general=task is not None)
    left_out = ""
    if len(rejections):
        left_out = f"{len(rejections):,} of {len(rows):,} rows are left out ({submissions.reasons(rejections)})"
    _accepting.require_campaign(path, accepted, left_out)
    texts = list(_accepting.drop_copies(path, accepted, warn, task, downloaded_prompts).values())
    if left_out:
        unless = ", unless the column general_text marks it" * bool(task)
        warn(f"{path}: {left_out}. A sentence needs a pronoun, and may have {MAX_CHARACTERS} characters{unless}")
    return texts
