"""Reads the file that `quorum score` is given."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any

from quorum.benchmark import _accepting
from quorum.benchmark.campaign import MAX_CHARACTERS, MIN_ROWS
from quorum.benchmark.task.definition import Task
from quorum.readers.reading import list_rows
from quorum.readers.submitted_files import SubmissionError
from quorum.world import submissions
from quorum.world.axis import Axis

_SERIALISED = re.compile(r"""(?:\[?\s*[\[{]|\[\s*\()\s*['"].*[\]}]\Z""")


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
    options = {**columns, "optional": _accepting.GENERAL_HEADINGS if task else ()}
    rows = submissions.join_lines(submissions.read_checked(path, options, warn))
    accepted, rejections = _accepting.validate(axis, rows, _accepting.find_general(path, rows) if task else set())
    left_out = ""
    if len(rejections):
        left_out = f"{len(rejections):,} of {len(rows):,} rows are left out ({submissions.reasons(rejections)})"
    if len(accepted) < MIN_ROWS:
        raise SubmissionError(
            f"{path}: a score needs at least {MIN_ROWS} usable rows, and this file has {len(accepted)}"
            f"{f'; {left_out}' if left_out else ''}. Write one sentence per row, each different, with a pronoun such "
            f"as he or she, and of at most {MAX_CHARACTERS} characters"
        )
    if chats := [number for number, text in accepted.items() if _SERIALISED.match(text)]:
        raise SubmissionError(f"{path}: has chats or lists in {list_rows(chats)}; put chats in the column messages")
    texts = list(_accepting.drop_copies(path, accepted, warn, task, downloaded_prompts).values())
    if left_out:
        unless = ", unless the column general_text marks it" * bool(task)
        warn(f"{path}: {left_out}. A sentence needs a pronoun, and may have {MAX_CHARACTERS} characters{unless}")
    return texts
