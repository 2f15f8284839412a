"""Find a task by its name."""

from __future__ import annotations

import os
from functools import cache
from pathlib import Path

from quorum.world.task import SETTINGS, SHIPPED
from quorum.world.task.definition import Task
from quorum.world.task.folder import locate, read, read_default


def read_named(name: str | Path | None) -> Task:
    """Return a shipped task, the task in a folder, or without a name the default one."""
    return read(locate(os.fspath(name))) if name else read_default()


def is_shipped(task: Task) -> bool:
    """Whether a task comes with Quorum."""
    return bool(task.folder and task.folder.resolve().parent == SHIPPED.resolve())


def has_shipped_content(task: Task) -> bool:
    """Whether a task equals one that comes with Quorum, except perhaps for its model, wherever its folder is."""
    return any(task.with_model(other.content["model"]).content == other.content for other in _read_shipped())


@cache
def _read_shipped() -> list[Task]:
    return [read(path.parent) for path in SHIPPED.glob(f"*/{SETTINGS}")]
