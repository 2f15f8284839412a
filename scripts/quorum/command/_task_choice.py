"""Configure and review the task of a command."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from quorum.benchmark.task import DEFAULT, PLAIN, VERSION_2
from quorum.command import _notes, checking
from quorum.command.arguments import DRY_RUN, Arguments
from quorum.command.errors import fail, warn

if TYPE_CHECKING:
    from quorum.benchmark.task.definition import Task


def select_task(arguments: Arguments, name: str | None, is_plain: Callable[[], bool] = lambda: False) -> Task | None:
    """Configure the task, and return it unless it is a frozen one. Ends the command if it is faulty.

    is_plain: whether the campaign has only plain rows. It is asked only if no task is named.
    """
    from quorum.benchmark.task._review import summary, tokenizer_files
    from quorum.studies.stereotypes import tasks

    if name is not None:
        is_elsewhere = arguments.folder != Path() and os.path.isdir(name)
        arguments.set_key("stereotypes", {"task": os.path.abspath(name) if is_elsewhere else name})
    config = checking.read_config(arguments, is_quiet=True)
    named, changed = config["stereotypes"]["task"], ", ".join(tasks.list_earlier_settings(config))
    if tasks.is_frozen(config):
        if not named:
            warn(f"scoring under {VERSION_2}, because of {changed}. To choose a task, add --task clinicians")
        if config["fine_tune"]["dtype"] == "auto":  # The published control ran in float32.
            arguments.set_key("fine_tune", {"dtype": "float32"})
        return None
    if changed:
        warn(f"a task's settings are in its task.yaml, so these do not apply: {changed}")
    if not named:
        config["stereotypes"]["task"] = PLAIN if is_plain() else DEFAULT
    # The workflow finds the task of plain rows itself, and adds version 1's metrics only if none is named.
    if not named and config["stereotypes"]["task"] == DEFAULT:
        arguments.set_key("stereotypes", {"task": DEFAULT})
    try:
        # The workflow reads a configured path from its own folder.
        with contextlib.chdir(arguments.folder if arguments.folder.is_dir() else "."):
            task = tasks.read(config)
            # In a real run, the job check_task checks the chats, and every training waits for it.
            load = partial(tokenizer_files.load, task, config["model"]["path"], _notes.note)
            lines = summary.review(task, warn, load if arguments.option_names & DRY_RUN else None)
            reason = "" if named else ", the default for plain rows" if task.name == PLAIN else ", the default"
            for line in lines or [f"Task: {task.name}{reason}."]:
                _notes.note(line)
    except ValueError as error:
        fail(str(error), 1)
    return task
