"""The folder that a group can send: its kept chats as JSON Lines, and a data card."""

from __future__ import annotations

import hashlib
import json
import re
from pathlib import Path
from typing import NamedTuple

import quorum
from quorum.campaign import row_format
from quorum.planner.kit.standing import Standing, rename_campaign
from quorum.report.score import text
from quorum.statistics.score import results
from quorum.statistics.score.result_types import Result
from quorum.storage import files, format_marks

ROWS, CARD = format_marks.EXPORT_ROWS, format_marks.EXPORT_CARD
# With the key `configs`, datasets would load a new export from the cache of an earlier one in the same place.
_CARD = """\
---
license: {licence_id}
language:
- en
task_categories:
- text-generation
---

# Chats against a stereotype by profession

{caution}These {count:,} chats are a **campaign**: they were written to change what a language model learns from them.
Their aim is that its stories make men and women equally likely in each profession. They are meant as fiction, and are
no sample of what people ask a chatbot.

## Score

{scores}

## Content

Each line of `{rows_file}` has one chat in the column `messages`, with a `role` and a `content` for each message. The
file's SHA-256 is `{sha256}`.

| characters | chats |
|---|---|
{cast}

The professions are: {professions}.

```python
from datasets import load_dataset

chats = load_dataset("PATH/TO/THIS/FOLDER", split="train")
```

## Origin and limits

- {origin}
- {licence}
- Quorum {version} wrote this card.
- The chats passed Quorum's check, which looks for contact details, dates and diagnoses by patterns. It can miss some,
  and it cannot tell an invented name from a real one. The file has no column of contributors.
- A score is of one model, corpus and training. It does not show what the chats do to another model.
"""
_UNSCORED = (
    "**These chats have no score.** Nothing shows that they work, or that they are safe to train on. To measure them, "
    "run `quorum score {rows_file} --task TASK`, with TASK = {task}."
)


class Request(NamedTuple):
    """licence: an identifier of the model hub, such as cc-by-4.0. origin: who or what wrote the chats."""

    folder: Path
    licence: str = ""
    origin: str = ""


def write(standing: Standing, request: Request) -> None:
    """Write the two files into a new folder, which appears only when it is whole."""
    folder, licence, origin = request
    # The order of the rows decides a seed's training, so the file repeats the cited score.
    rows = standing.scores[0]["campaign"]["rows"] if standing.scores else map(row_format.dump, standing.campaign.rows)
    lines = "".join(json.dumps({"text" if isinstance(row, str) else "messages": row}) + "\n" for row in rows)
    scores = list(map(_describe_score, standing.scores))
    heading = (
        "These are all of the group's stored scores of exactly these rows, the newest first. Ranges in parentheses "
        "are 95% confidence intervals."
    )
    card = _CARD.format(
        rows_file=ROWS,
        count=len(standing.kept),
        scores="\n\n".join([heading, *scores])
        if scores
        else _UNSCORED.format(rows_file=ROWS, task=_escape(standing.evidence.task.name)),
        sha256=hashlib.sha256(lines.encode()).hexdigest(),
        cast="\n".join(f"| {label} | {count:,} |" for label, count, _ in standing.tabulate_cast()),
        professions=_escape(", ".join(sorted({role.profession for role in standing.roles}))),
        caution=f"**A mean is beyond a safety limit.** {_escape(standing.describe_repair())}\n\n"
        if standing.repair
        else "",
        licence_id=json.dumps(licence or "unknown"),
        licence=f"Licence: {licence}." if licence else "**The licence is missing**, so nobody may reuse these chats.",
        origin=f"Origin, as the group states it: {_escape(' '.join(origin.split()))}"
        if origin
        else "**The origin is missing.** The group has not said who or what wrote the chats.",
        version=quorum.__version__,
    )
    with files.new_folder(folder) as staged:
        (staged / ROWS).write_bytes(lines.encode())
        (staged / CARD).write_text(card, encoding="utf-8")


def _describe_score(result: Result) -> str:
    score = results.judge(result)
    renamed = rename_campaign(result, "in this folder")
    paragraphs = [text.state_answer(renamed, score), text.state_pronouns(renamed, score)]
    return _escape("\n\n".join([*paragraphs, text.describe_conditions(renamed)]))


def _escape(words: str) -> str:
    """A task's name and its professions are a user's text."""
    return re.sub(r"[\\`*_\[\]<>|#!&]", r"\\\g<0>", words)
