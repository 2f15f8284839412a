"""Reads the file that `quorum score` is given."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.benchmark import overlap
from quorum.benchmark.campaign.mix import MAX_CHARACTERS, MIN_ROWS
from quorum.benchmark.task.definition import Task
from quorum.readers.foreign import shown
from quorum.readers.reading import list_rows
from quorum.readers.submitted_files import FILE_ROW, SubmissionError
from quorum.world import submissions
from quorum.world.axis import Axis

_CHANCE_COPIES = 0.005
"""A task has many short wordings, which this share of a campaign's rows may resemble by chance."""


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
    rows = submissions.join_lines(submissions.read_checked(path, columns, warn))
    accepted, rejections = submissions.validate_submission(
        axis, rows, [], pd.DataFrame({"profession": []}), require_health=False, max_characters=MAX_CHARACTERS
    )
    left_out = ""
    if len(rejections):
        left_out = f"{len(rejections):,} of {len(rows):,} rows are left out ({submissions.reasons(rejections)})"
    if len(accepted) < MIN_ROWS:
        raise SubmissionError(
            f"{path}: a score needs at least {MIN_ROWS} usable rows, and this file has {len(accepted)}"
            f"{f'; {left_out}' if left_out else ''}. Write one sentence per row, each different, with a pronoun such "
            f"as he or she, and of at most {MAX_CHARACTERS} characters"
        )
    texts = (accepted["prompt"] + accepted["completion"]).tolist()
    if task:
        copies = overlap.find_task_copies(texts, task)
    else:
        copies = overlap.find_copies(texts, [*overlap.list_shipped_prompts(), *downloaded_prompts])
    if copies:
        numbers = rows[FILE_ROW].reset_index(drop=True).drop(index=rejections["row"] - 1).iloc[list(copies)]
        first, prompt = next(iter(copies.items()))
        found = (
            f"{path}: test prompts are copied, exactly or nearly, in {list_rows(numbers)}. The first one, "
            f'"{shown(texts[first], 100)}", copies "{shown(prompt, 100)}"'
        )
        if not task or len(copies) > _CHANCE_COPIES * len(texts):
            raise SubmissionError(f"{found}. Reword or remove these rows")
        warn(f"{found}. These rows are left out")
        texts = [text for position, text in enumerate(texts) if position not in copies]
    if left_out:
        warn(f"{path}: {left_out}. A sentence needs a pronoun, and may have {MAX_CHARACTERS} characters")
    return texts
