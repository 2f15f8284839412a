"""How many people a campaign against the stereotype takes, by the rule of `benchmark.task.dose`."""

from __future__ import annotations

import math
from collections.abc import Sequence

from quorum.benchmark.campaign import MAX_ROWS_EACH, published
from quorum.benchmark.task import dose, folder, results, text
from quorum.benchmark.task.dose import Run
from quorum.scan.counts import Scan

TOKENS_PER_SENTENCE = 24
"""The mean of the default task's passages. A user gives sentences, and the rule takes tokens."""


def answer(
    members: int | None, rows_each: int, corpus_size: int | None, scan: Scan | None, has_details: bool = False
) -> list[str]:
    """Return the answer as paragraphs, of which the last is the next command. members: None if nobody gave it."""
    runs = dose.list_runs()
    size, competing = (scan.sentences, scan.competing) if scan else (corpus_size or 0, 0)
    if refusal := _explain_unmeasured(runs, size, competing):
        return [refusal, f"Next: quorum new mine --task, and then: quorum score {dose.CAMPAIGN} --task mine"]
    safe, rows_each = dose.bracket_safety(runs)[1], min(rows_each, MAX_ROWS_EACH)
    rows = max(safe, int(round(dose.predict_rows(runs, size * TOKENS_PER_SENTENCE), -1)))
    people = math.ceil(rows / rows_each)
    opening = (
        f"{people:,} people with {_count_rows(rows_each)} each can write the {rows:,} rows that roughly halve the bias "
    )
    if scan:
        opening += f"in your corpus of {size:,} sentences, of which {competing:,} compete."
    elif size:
        opening += f"in your corpus of {size:,} sentences."
    else:
        covered = safe / dose.predict_rows(runs, TOKENS_PER_SENTENCE)
        opening += f"in a corpus of up to {round(covered, -2):,.0f} sentences."
    if rows > safe:
        opening += f" That number is extrapolated: no campaign of over {safe:,} rows was trained."
    else:
        opening += " In simulations with a small model, fewer rows made it misgender people."
    opening += f" {published._describe_cost()} Score your own rows before you send them."
    advice, people, rows_each = _fit_group(rows, members, rows_each) if members else ("", people, rows_each)
    following = f"Next: quorum kit campaign --members {people}" + f" --sentences-each {rows_each}" * (rows_each != 10)
    return [*filter(None, [opening, advice]), *(_list_details(runs) if has_details else []), following]


def _explain_unmeasured(runs: Sequence[Run], size: int, competing: int) -> str:
    largest = max(run.corpus_tokens for run in runs) // TOKENS_PER_SENTENCE
    limits = {
        "sentences": (size, largest),
        "competing sentences": (competing, max(run.corpus.competing for run in runs)),
    }
    beyond = [
        f"Your corpus has {own:,} {unit}, and the simulations had up to {most:,}."
        for unit, (own, most) in limits.items()
        if own > most
    ]
    remedy = (
        "To measure a larger corpus, name a sample of yours under corpus.file in a task, and score the campaign there."
    )
    return " ".join(["Not measured.", *beyond, remedy]) if beyond else ""


def _list_details(runs: Sequence[Run]) -> list[str]:
    result = results.list_published(folder.read_default())[dose.CAMPAIGN]
    found = results.judge(result)
    return [
        f"{dose.state_rule(runs)} A sentence counts as {TOKENS_PER_SENTENCE} tokens, and no filter is assumed.",
        " ".join([text.state_answer(result, found), text.describe_harm(found), text.describe_conditions(result)]),
    ]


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
