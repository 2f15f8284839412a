"""How many people a campaign against the stereotype takes, from the published result of the best campaign."""

from __future__ import annotations

import math

from quorum.benchmark.campaign import MAX_ROWS_EACH, mix
from quorum.benchmark.task import folder, results, text
from quorum.scan.counts import Scan

MAX_SENTENCES_A_PASSAGE = 3
"""A rough conversion, since a user gives sentences and the task has passages of up to 60 words."""


def answer(
    members: int | None, rows_each: int, corpus_size: int | None, scan: Scan | None, has_details: bool = False
) -> list[str]:
    """Return the answer as paragraphs, of which the last is the next command. members: None if nobody gave it."""
    task = folder.read_default()
    result = results.list_published(task)[mix.BEST.stem]
    passages = task.content["corpus"]["passages"]
    size = scan.sentences if scan else corpus_size or 0
    reasons = [f"{size:,} sentences in all"] * (size > MAX_SENTENCES_A_PASSAGE * passages)
    reasons += [f"{scan.competing:,} competing sentences"] if scan and scan.competing else []
    if reasons:
        return [
            f"Not measured: your corpus has {' and '.join(reasons)}. "
            f"Quorum has a number of people only for a corpus of {passages:,} short passages, none of which "
            "competes. To measure one for your corpus, name a sample of it under "
            "corpus.file in a task, and score the campaign there.",
            f"Next: quorum new mine --task, and then: quorum score {mix.BEST.stem} --task mine",
        ]
    rows, found = text.count_dose(result, "rows"), results.judge(result)
    half, rows_each = results.list_published(task)[f"{mix.BEST.stem}_half"], min(rows_each, MAX_ROWS_EACH)
    people = math.ceil(rows / rows_each)
    opening = (
        f"{people:,} people with {_count_rows(rows_each)} each can write a campaign of {rows:,} rows. In a simulated "
        f"corpus of {passages:,} short passages, none of which competes, the campaign {mix.BEST.stem} of that "
        f"size took the bias from {100 * found.control_bias:.1f} to {100 * found.bias.value:.1f} points. Its harm was "
        f"{100 * found.harm.value:.1f} points, and up to {task.content['max_harm']:g} is safe. Your own rows can do "
        f"more harm. Half as many rows had a harm of {100 * half['summary']['metrics']['harm']:.1f} points."
    )
    advice, people, rows_each = _fit_group(rows, members, rows_each) if members else ("", people, rows_each)
    details = [text.state_answer(result, found), text.describe_harm(found), text.describe_conditions(result)]
    following = f"Next: quorum kit campaign --members {people}" + f" --sentences-each {rows_each}" * (rows_each != 10)
    return [*filter(None, [opening, advice, " ".join(details) * has_details]), following]


def _fit_group(rows: int, members: int, rows_each: int) -> tuple[str, int, int]:
    """Return the advice for a group, and the members and rows each of its kit."""
    people, each = math.ceil(rows / rows_each), math.ceil(rows / members)
    if members >= people:
        return f"Your group of {members:,} is large enough: {people:,} of them can write it.", people, rows_each
    if each <= MAX_ROWS_EACH:
        return f"Your group of {members:,} needs {_count_rows(each)} from each member instead.", members, each
    fewest = math.ceil(rows / MAX_ROWS_EACH)
    advice = f"Your group of {members:,} is too small: even with {MAX_ROWS_EACH} rows each, it takes {fewest:,} people."
    return advice, fewest, MAX_ROWS_EACH


def _count_rows(number: int) -> str:
    return f"{number:,} row{'s' * (number > 1)}"
