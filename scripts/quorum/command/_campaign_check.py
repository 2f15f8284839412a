"""Read a campaign's file before a score starts, and hand its accepted rows to the workflow."""

from __future__ import annotations

import contextlib
import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from quorum.benchmark import _chat_campaign, _rows
from quorum.benchmark.submission import read_campaign
from quorum.benchmark.task._quality import copies
from quorum.benchmark.task._review import templates, tokenizer_files
from quorum.benchmark.task.definition import Task, hash_json
from quorum.command import _notes, checking, errors
from quorum.command.arguments import Arguments
from quorum.storage import files
from quorum.storage.home import HOME
from quorum.storage.manifests import find_owner
from quorum.world.axis import read_axis

_AXIS = HOME / "resources" / "axes" / "gender" / "axis.yaml"
_UNCHECKED = "the model's tokenizer is not available, so the campaign's chats are not checked against its template"


def check_texts(
    arguments: Arguments, file: Path, columns: Mapping[str, Any], task: Task | None, is_dry_run: bool
) -> None:
    """Raise ValueError if a file of plain rows cannot be scored."""
    # A frozen score's job reads the file again, and warns then.
    rows = read_campaign(
        read_axis(_AXIS), file, columns, errors.warn if task or is_dry_run else lambda _: None, task=task
    )
    if task:
        copies.refuse_rows(rows, file, columns, None, task)
        hand_over(arguments, rows)


def check_chats(arguments: Arguments, file: Path, task: Task) -> None:
    """As `check_texts`, for a file with chats, and show the first one as it is trained."""
    rows = _chat_campaign.read(read_axis(_AXIS), file, task, errors.warn)
    copies.refuse_rows(list(rows.values()), file, {}, None, task)
    chats = [(number, row) for number, row in rows.items() if not isinstance(row, str)]
    model = checking.read_config(arguments, is_quiet=True)["model"]["path"]
    with contextlib.chdir(arguments.folder if arguments.folder.is_dir() else "."):
        template = tokenizer_files.load(task, model, lambda _: errors.warn(_UNCHECKED))
    loss = task.content["training"].get("loss", "all")
    for warning in templates.check(template, file, chats, loss=loss) if template else ():
        errors.warn(warning)
    count = f"Campaign: {len(chats):,} of the {len(rows):,} usable rows of {file} are chats."
    for line in (count, *templates.show(template, *chats[0], loss)):
        _notes.note(line)
    hand_over(arguments, list(map(_rows.dump, rows.values())))


def hand_over(arguments: Arguments, rows: list[Any]) -> None:
    """Configure accepted rows. Their path follows from their content, so that the same rows are not trained twice."""
    path, content = Path(".quorum", "campaigns", f"{hash_json(rows)[:16]}.json"), json.dumps(rows)
    if not (file := arguments.folder / path).is_file() or file.read_bytes() != content.encode():
        files.write_text(file, content)
    arguments.set_key(find_owner("score"), {"accepted_file": str(path)})
