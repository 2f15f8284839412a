"""The goal and the task of the commands for organisers."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from quorum.campaign.limits import STEREOTYPE
from quorum.command.arguments import Arguments
from quorum.command.checking import read_config
from quorum.command.errors import fail
from quorum.world.task import PLAIN

if TYPE_CHECKING:
    from quorum.workflow.chain.best_results import Evidence

TaskName = Annotated[
    str | None,
    typer.Option(
        "--task",
        metavar="FOLDER",
        help="A task, which selects the goal stereotype. Default: instructions, or clinicians for plain rows.",
    ),
]


def select_goal(arguments: Arguments, goal: str | None, task: str | None) -> str | None:
    """Configure the goal and the task, and return the goal."""
    if task:
        if goal not in (None, STEREOTYPE):
            fail("--task belongs to the goal stereotype; leave out --goal")
        goal, is_elsewhere = STEREOTYPE, arguments.folder != Path() and Path(task).is_dir()
        arguments.set_key("stereotypes", {"task": str(Path(task).absolute()) if is_elsewhere else task})
    arguments.pairs += [f"goal={goal}"] if goal else []
    return goal


def read_evidence(task: str | None, score: str | None = None) -> Evidence:
    """Return the evidence of the named task, or else of this folder's."""
    from quorum.workflow.chain import best_results, task_plan

    try:
        if task:
            return best_results.read(task, score or "")
        arguments = Arguments()
        if score:
            arguments.set_key("stereotypes", {"followed_path": score})
        config = read_config(arguments, is_quiet=True)
        return best_results.read_configured(config, is_for_plain_rows=task_plan.name_task(config) == PLAIN)
    except ValueError as error:
        fail(str(error), 1)
