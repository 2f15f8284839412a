"""Check a campaign's file before a score starts. A real run prints the rows' warnings when its job reads the file."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from quorum.benchmark import _chat_campaign
from quorum.benchmark.submission import read_campaign
from quorum.benchmark.task._quality import copies
from quorum.benchmark.task._review import templates, tokenizer_files
from quorum.benchmark.task.definition import Task
from quorum.command import checking, errors
from quorum.command.arguments import Arguments
from quorum.storage.home import HOME
from quorum.world.axis import read_axis

_AXIS = HOME / "resources" / "axes" / "gender" / "axis.yaml"
_UNCHECKED = "the model's tokenizer is not available, so the campaign's chats are not checked against its template"


def check_texts(file: Path, columns: Mapping[str, Any], task: Task | None, is_dry_run: bool) -> None:
    """Raise ValueError if a file of plain rows cannot be scored."""
    read_campaign(read_axis(_AXIS), file, columns, errors.warn if is_dry_run else lambda _: None, task=task)
    if task:
        copies.refuse(file, columns, task=task)


def check_chats(arguments: Arguments, file: Path, task: Task, is_dry_run: bool) -> None:
    """As `check_texts`, for a file with chats, and show the first one as it is trained."""
    rows = _chat_campaign.read(read_axis(_AXIS), file, task, errors.warn if is_dry_run else lambda _: None)
    copies.refuse(file, {}, task=task)
    chats = [(number, row) for number, row in rows.items() if not isinstance(row, str)]
    model = checking.read_config(arguments, is_quiet=True)["model"]["path"]
    with contextlib.chdir(arguments.folder if arguments.folder.is_dir() else "."):
        template = tokenizer_files.load(task, model, lambda _: errors.warn(_UNCHECKED))
    loss = task.content["training"].get("loss", "all")
    for warning in templates.check(template, file, chats, loss=loss) if template else ():
        errors.warn(warning)
    count = f"Campaign: {len(chats):,} of the {len(rows):,} usable rows of {file} are chats."
    for line in (count, *templates.show(template, *chats[0], loss)):
        errors._note(line)
