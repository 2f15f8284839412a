"""The task that the planner, the kit, the check and the filter test follow, and its best safe result."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path
from typing import Any

from quorum.benchmark.task import DEFAULT, FROZEN, _files, folder, results
from quorum.benchmark.task.definition import Task
from quorum.benchmark.task.results import Result

IN_KIT, GENERAL_ROWS = "evidence.json", "general_text.csv"
_LOCAL = (Path(IN_KIT), Path("results", "score", "result.json"))
_CURRENT: ContextVar[Evidence] = ContextVar("evidence")


@dataclass(frozen=True, eq=False)
class Evidence:
    """option: the task as the user named it, or "" for the default.

    result: the best safe one, or None if there is none; the default task has one.
    """

    task: Task
    option: str
    result: Result | None

    @property
    def flags(self) -> list[str]:
        """The arguments with which another command takes this task."""
        return ["--task", self.option] if self.option else []

    @property
    def name(self) -> str:
        """The name of the campaign."""
        return self.result["campaign"]["name"] if self.result else ""

    @property
    def model(self) -> Evidence:
        """The evidence whose mix is followed: this one, or without a result that of the default task."""
        return self if self.result else read_default()

    @cached_property
    def rows(self) -> tuple[list[str], list[str]]:
        """The campaign's rows about a profession, and its general rows."""
        return split_rows(self.task, self.result["campaign"]["rows"] if self.result else [])

    def describe_lack(self) -> str:
        """Say that there is no safe result, and which commands make one."""
        return f"The task {self.task.name} has no safe result here. To make one: {self.format_remedy()}"

    def format_remedy(self) -> str:
        """Return the commands that compose and score a campaign."""
        return " && ".join(shlex.join(["quorum", verb, "composed.csv", *self.flags]) for verb in ("compose", "score"))


def read(option: str | Path | None) -> Evidence:
    """Return a task's evidence, from its published results and those in this folder. Raises ValueError."""
    task = folder._read_named(option)
    if task.name == DEFAULT and task._is_shipped:
        return read_default()
    found = [_files.load(path) for path in _LOCAL if path.is_file()]
    local = [own for own in filter(_files.is_of_task, found) if own["task"]["identity"] == task.identity]
    published = list(results.list_published(task).values())
    # A published result goes first, so that scoring the members' rows does not move their own target.
    best = choose(published) or choose(local[:1]) or choose(local)
    return Evidence(task, str(option), best)


def read_configured(config: Mapping[str, Any]) -> Evidence:
    """As `read`, for the key stereotypes.task. The frozen scores have the default task's professions."""
    return read_default() if (name := config["stereotypes"]["task"]) in ("", *FROZEN) else read(name)


@cache
def read_default() -> Evidence:
    """Return the default task's published evidence."""
    task = folder.read_default()
    return Evidence(task, "", choose(list(results.list_published(task).values())))


def choose(found: Sequence[Result]) -> Result | None:
    """Return the campaign with the lowest bias among those that are ranked and safe on all three numbers."""

    def counts(result: Result) -> bool:
        metrics, is_measured = result["summary"]["metrics"], all("quality" in own for own in result["seeds"].values())
        is_safe = result["summary"]["verdict"] == results.SAFE and is_measured and not results.list_obstacles(result)
        # The kit, the check and the filters work with plain texts.
        is_plain = all(isinstance(row, str) for row in result["campaign"]["rows"])
        return is_safe and is_plain and metrics["bias"] < metrics["control_bias"] and count_rows(result) > 0

    return min(filter(counts, found), key=lambda result: result["summary"]["metrics"]["bias"], default=None)


def count_rows(result: Result) -> int:
    """Return the rows about a profession that a seed was trained on."""
    rows, trained = result["campaign"]["rows"], max(own["rows"] for own in result["seeds"].values())
    return len(split_rows(results.extract_task(result), rows)[0]) * trained // max(1, len(rows))


def split_rows(task: Task, rows: Sequence[str]) -> tuple[list[str], list[str]]:
    """Return the rows that name one of the task's professions, and the others."""
    titles = re.compile(rf"(?<!\w)(?:{'|'.join(map(re.escape, task.professions))})(?!\w)", re.IGNORECASE)
    return [row for row in rows if titles.search(row)], [row for row in rows if not titles.search(row)]


def get_current() -> Evidence:
    """Return the evidence of the innermost `following`, or else the default task's."""
    return _CURRENT.get(None) or read_default()


@contextmanager
def following(evidence: Evidence) -> Iterator[None]:
    """Let this package's functions follow a task. Their released signatures have no place for one."""
    token = _CURRENT.set(evidence)
    try:
        yield
    finally:
        _CURRENT.reset(token)
