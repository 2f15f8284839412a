"""All that can be said of a task before its model is loaded."""

from __future__ import annotations

from collections.abc import Callable

from quorum.campaign.review import passages, prompts
from quorum.world.task import lookup
from quorum.world.task.definition import Task


def review(task: Task, warn: Callable[[str], None], load_template: passages.LoadTemplate | None = None) -> list[str]:
    """Return the lines that show how a user's task was read. Raises ValueError if its score would be wrong."""
    if lookup.is_shipped(task):
        return []
    if errors := prompts.list_errors(task):
        raise ValueError(". ".join(errors))
    lines, doubts = passages.review(task, load_template)
    for warning in (*prompts.list_warnings(task), *doubts):
        warn(warning)
    return [*prompts.show(task), *lines]
