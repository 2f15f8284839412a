"""Configure and review the task of a command."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import yaml

from quorum.command import checking, remarks
from quorum.command.arguments import DRY_RUN, Arguments
from quorum.command.errors import fail, warn
from quorum.inputs.readers import yaml_files
from quorum.storage.home import HOME
from quorum.world.task import DEFAULT, PLAIN

if TYPE_CHECKING:
    from quorum.world.task.definition import Task

_TRAINING_KEYS = ("learning_rate", "matrices", "rank", "alpha", "epochs", "batch_size", "warmup")


def select_task(arguments: Arguments, name: str | None, is_plain: Callable[[], bool] = lambda: False) -> Task:
    """Configure the task, and return it. Ends the command if it is faulty.

    is_plain: whether the campaign has only plain rows. It is asked only if no task is named.
    """
    from quorum.campaign.review import summary, tokenizer_files
    from quorum.workflow.chain import task_plan

    if name is not None:
        is_elsewhere = arguments.folder != Path() and os.path.isdir(name)
        arguments.set_key("stereotypes", {"task": os.path.abspath(name) if is_elsewhere else name})
    config = checking.read_config(arguments, is_quiet=True)
    named = config["stereotypes"]["task"]
    if changed := ", ".join(_list_changed_training(config)):
        warn(f"a task's settings are in its task.yaml, so these do not apply: {changed}")
    if not named:
        config["stereotypes"]["task"] = PLAIN if is_plain() else DEFAULT
    # The workflow finds the task of plain rows itself.
    if not named and config["stereotypes"]["task"] == DEFAULT:
        arguments.set_key("stereotypes", {"task": DEFAULT})
    try:
        # The workflow reads a configured path from its own folder.
        with contextlib.chdir(arguments.folder if arguments.folder.is_dir() else "."):
            task = task_plan.read(config)
            # In a real run, the job check_task checks the chats, and every training waits for it.
            load = partial(tokenizer_files.load, task, config["model"]["path"], remarks.note)
            lines = summary.review(task, warn, load if arguments.option_names & DRY_RUN else None)
            reason = "" if named else ", the default for plain rows" if task.name == PLAIN else ", the default"
            for line in lines or [f"Task: {task.name}{reason}."]:
                remarks.note(line)
    except ValueError as error:
        fail(str(error), 1)
    return task


def _list_changed_training(config: Mapping[str, Any]) -> list[str]:
    """Return the changed keys of fine_tune, which a user may expect to apply to a score."""
    defaults = yaml.load((HOME / "config" / "config.yaml").read_bytes(), Loader=yaml_files.loader())["fine_tune"]
    return [f"fine_tune.{key}" for key in _TRAINING_KEYS if config["fine_tune"][key] != defaults[key]]
