"""The professions of a task that a campaign's rows name."""

from __future__ import annotations

import re
from collections.abc import Sequence

from quorum.campaign import row_format
from quorum.inputs.chat import Row
from quorum.world.task.definition import Task


def list_named(task: Task, rows: Sequence[Row]) -> list[str]:
    """Return the task's professions that occur in the rows."""
    text = "\n".join(map(row_format.join, rows))
    return [title for title in task.professions if re.search(rf"\b{re.escape(title)}s?\b", text, re.IGNORECASE)]


def describe_unnamed(task: Task) -> str:
    """Return the warning about a campaign for which `list_named` finds nothing."""
    return (
        f"no row names a profession of the task {task.name}, such as {next(iter(task.professions))}; write about its "
        "professions, or choose another task"
    )
