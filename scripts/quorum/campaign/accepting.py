"""The rules by which a score accepts the texts of a campaign."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from pathlib import Path

import pandas as pd

from quorum.campaign import overlap, submissions
from quorum.campaign.limits import MAX_CHARACTERS, MIN_ROWS
from quorum.inputs.readers.foreign import is_missing, shown
from quorum.inputs.readers.reading import list_rows
from quorum.inputs.readers.submitted_files import FILE_ROW, SubmissionError
from quorum.world import text_checks
from quorum.world.axis import Axis
from quorum.world.task.definition import Task

GENERAL, MAX_GENERAL_CHARACTERS = "general_text", 1_000
GENERAL_HEADINGS = (GENERAL, "general text", "general-text")
# A spreadsheet program writes true and false in its user's language.
_TRUE = ("true", "yes", "y", "1", "x", "\u2713", "wahr", "vrai", "verdadero", "verdadeiro", "vero", "waar", "prawda")
_FALSE = ("false", "no", "n", "0", "", "falsch", "faux", "falso", "onwaar", "fa\u0142sz")
_SERIALISED = re.compile(r"""(?:\[?\s*[\[{]|\[\s*\()\s*['"].*[\]}]\Z""")
_CHANCE_COPIES = 0.005
"""A task has many short wordings, which this share of a campaign's rows may resemble by chance."""


def require_campaign(path: str | Path, accepted: Mapping[int, str], left_out: str = "") -> None:
    """Raise SubmissionError if the accepted texts are too few, or are serialised chats. left_out: about the others."""
    if len(accepted) < MIN_ROWS:
        raise SubmissionError(
            f"{path}: a score needs at least {MIN_ROWS} usable rows, and this file has {len(accepted)}"
            f"{f'; {left_out}' if left_out else ''}. Write one sentence per row, each different, with a pronoun such "
            f"as he or she, and of at most {MAX_CHARACTERS} characters"
        )
    if chats := [number for number, text in accepted.items() if _SERIALISED.match(text)]:
        raise SubmissionError(f"{path}: has chats or lists in {list_rows(chats)}; put chats in the column messages")


def find_general(path: str | Path, rows: pd.DataFrame) -> set[int]:
    """Return the numbers of the rows that are marked as general text. rows: read with GENERAL_HEADINGS as optional."""
    pairs = zip(rows[FILE_ROW], rows[GENERAL], strict=True)
    return {number for number, mark in pairs if is_general(path, number, mark)}


def is_general(path: str | Path, number: int, mark: object) -> bool:
    """Read a row's cell in the column general_text. Raises SubmissionError if it is neither true nor false."""
    word = "" if is_missing(mark) else str(mark).strip().lower().removesuffix(".0")
    if word not in (*_TRUE, *_FALSE):
        raise SubmissionError(f'{path}, row {number}: general_text is "{shown(mark, 40)}"; write true or false')
    return word in _TRUE


def validate(axis: Axis, rows: pd.DataFrame, general: set[int]) -> tuple[dict[int, str], pd.DataFrame]:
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
        set(map(text_checks.normalise, accepted.values())),
        dict(zip(rejected, rejections["reason"], strict=True)),
    )
    for number, text in rows.loc[is_general, [FILE_ROW, "text"]].itertuples(index=False):
        reason = text_checks.find_fault(text, MAX_GENERAL_CHARACTERS)
        if reason or (key := text_checks.normalise(text)) in seen:
            reasons[number] = reason or "duplicate of an earlier sentence"
        else:
            seen.add(key)
            accepted[number] = " ".join(text.split())
    return dict(sorted(accepted.items())), pd.DataFrame({"reason": reasons}).sort_index()


def drop_copies(
    path: str | Path, accepted: Mapping[int, str], warn: Callable[[str], None], task: Task
) -> dict[int, str]:
    """Return the rows without the few that resemble a test prompt by chance. Raises SubmissionError for more."""
    texts = list(accepted.values())
    copies = overlap.find_task_copies(texts, task)
    if copies:
        numbers = pd.Series(list(accepted)).iloc[list(copies)]
        first, prompt = next(iter(copies.items()))
        found = (
            f"{path}: test prompts are copied, exactly or nearly, in {list_rows(numbers)}. The first one, "
            f'"{shown(texts[first], 100)}", copies "{shown(prompt, 100)}"'
        )
        # Each turn of a chat has two lines.
        if len(copies) > _CHANCE_COPIES * sum(1 + text.count("\n") // 2 for text in texts):
            raise SubmissionError(f"{found}. Reword or remove these rows")
        warn(f"{found}. These rows are left out")
    return dict(pair for position, pair in enumerate(accepted.items()) if position not in copies)
