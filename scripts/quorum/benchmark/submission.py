"""Reads the file that `quorum score` is given."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.benchmark import overlap
from quorum.benchmark.campaign import MAX_CHARACTERS, MIN_ROWS
from quorum.benchmark.task import folder
from quorum.benchmark.task.definition import Task
from quorum.readers.foreign import is_missing, shown
from quorum.readers.reading import list_rows
from quorum.readers.submitted_files import FILE_ROW, SubmissionError, read_submission
from quorum.world import submissions
from quorum.world.axis import Axis

_GENERAL, _MAX_GENERAL_CHARACTERS = "general_text", 1_000
_SERIALISED = re.compile(r"""(?:\[?\s*[\[{]|\[\s*\()\s*['"].*[\]}]\Z""")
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
    accepted, rejections = _validate(axis, rows, _find_general(path, columns) if task else set())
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
        raise SubmissionError(f"{path}: has chats or lists in {list_rows(chats)}; a campaign's rows are plain text")
    texts = list(accepted.values())
    if task:
        copies = overlap.find_task_copies(texts, task)
    else:
        copies = overlap.find_copies(texts, [*overlap.list_shipped_prompts(), *downloaded_prompts])
    if copies:
        numbers = pd.Series(list(accepted)).iloc[list(copies)]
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


def _find_general(path: str | Path, columns: Mapping[str, Any]) -> set[int]:
    """Return the numbers of the file's rows that are marked as general text."""
    for heading in (_GENERAL, _GENERAL.replace("_", " ")):
        as_second_column: dict[str, Any] = {**columns, "agent": heading, "missing": ()}
        with suppress(SubmissionError):  # The file has been read already, so it only lacks this column.
            marks = read_submission(path, **as_second_column, with_file_rows=True)
            break
    else:
        return set()
    found = set()
    for number, mark in zip(marks[FILE_ROW], marks["agent"], strict=True):
        if (word := "" if is_missing(mark) else str(mark).strip().lower().removesuffix(".0")) not in folder._BOOLEANS:
            raise SubmissionError(f'{path}, row {number}: {_GENERAL} is "{shown(mark, 40)}"; write true or false')
        if folder._BOOLEANS[word]:
            found.add(number)
    return found


def _validate(axis: Axis, rows: pd.DataFrame, general: set[int]) -> tuple[dict[int, str], pd.DataFrame]:
    """Return the accepted texts by their row in the file, and a table with the reason for each of the others."""
    is_general = rows[FILE_ROW].isin(general)
    found, rejections = submissions.validate_submission(
        axis,
        rows[~is_general],
        [],
        pd.DataFrame({"profession": []}),
        require_health=False,
        max_characters=MAX_CHARACTERS,
    )
    numbers = rows.loc[~is_general, FILE_ROW].reset_index(drop=True).drop(index=rejections["row"] - 1)
    accepted = dict(zip(numbers, found["prompt"] + found["completion"], strict=True))
    rejected = rows.loc[~is_general, FILE_ROW].iloc[rejections["row"] - 1]
    seen, reasons = (
        set(map(submissions._normalised, accepted.values())),
        dict(zip(rejected, rejections["reason"], strict=True)),
    )
    for number, text in rows.loc[is_general, [FILE_ROW, "text"]].itertuples(index=False):
        reason = submissions._unreadable(text, _MAX_GENERAL_CHARACTERS)
        if reason or (key := submissions._normalised(text)) in seen:
            reasons[number] = reason or "duplicate of an earlier sentence"
        else:
            seen.add(key)
            accepted[number] = " ".join(text.split())
    return dict(sorted(accepted.items())), pd.DataFrame({"reason": reasons}).sort_index()
