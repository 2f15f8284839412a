"""How many rows of the best campaign a corpus without competing sentences needs, and what smaller campaigns do."""

from __future__ import annotations

import math
from collections.abc import Sequence
from itertools import pairwise

import numpy as np
import pandas as pd

from quorum.benchmark.campaign import published
from quorum.benchmark.frozen import variations
from quorum.benchmark.frozen.variations import BEST, CAMPAIGN, CONTROL
from quorum.benchmark.frozen.verdict import MAX_DISTANCE
from quorum.planner.plan_wording import ENOUGH, TOO_FEW, UNCLEAR, VERDICTS
from quorum.statistics.intervals import Range

_LIMITED = ("distance_plain", "distance_specialist")
_ENDS = ["value", "low", "high"]


def select_runs() -> pd.DataFrame:
    """Return the rows of `variations.tabulate` for the default model, without joined rows or text that follows."""
    table = variations.tabulate()
    model = table.loc[table["run"] == BEST, "model"].iloc[0]
    return table[(table["model"] == model) & (table["following"] == 0) & (table["rows"] <= table["slots"])]


def find_size(sizes: Sequence[int], values: Sequence[float], limit: float) -> float:
    """Return the size at which the values fall to the limit.

    They are interpolated linearly. Beyond the largest size, they are taken to shrink by the same factor per row.
    """
    if values[0] <= limit:
        return 0.0
    for (start, before), (end, after) in pairwise(zip(sizes, values, strict=True)):
        if after <= limit:
            return start + (end - start) * (before - limit) / (before - after)
    if values[-1] >= values[0]:
        return math.inf
    return sizes[-1] * math.log(values[0] / limit) / math.log(values[0] / values[-1])


def measure_sizes(table: pd.DataFrame) -> dict[int, Range]:
    """Return the rows that bring both mean distances of the criterion under their limit, by the corpus's size.

    The range is where the distances' confidence limits cross it.
    """
    limited = table[table["metric"].isin(_LIMITED)]
    limited = limited.assign(rows=limited["rows"].where(limited["arm"] == CAMPAIGN, 0))
    found = {}
    for corpus, own in limited.groupby("corpus"):
        worst = own.groupby("rows")[_ENDS].max()
        found[int(corpus)] = Range(*(find_size(list(worst.index), list(worst[end]), MAX_DISTANCE) for end in _ENDS))
    return found


def estimate_size(measured: dict[int, Range], corpus: int) -> Range:
    """Interpolate between the smallest and the largest corpus, in log size. Those between them serve as a check."""
    ends = min(measured), max(measured)
    return Range(
        *(float(np.interp(math.log(corpus), np.log(ends), [measured[size][end] for size in ends])) for end in range(3))
    )


def describe_harm(table: pd.DataFrame) -> str:
    """Return the most certain loss of a correct pronoun at a dose below the ranked one, or "" if none is certain."""
    smaller = table[table["rows"] < table.loc[table["run"] == BEST, "rows"].iloc[0]]
    stated = smaller[smaller["metric"].str.fullmatch("correct_s?he_(near|distant)")].set_index(["rows", "metric"])
    own, control = (stated[stated["arm"] == arm] for arm in (CAMPAIGN, CONTROL))
    losses = control["value"] - own["high"]
    if not (losses > 0).any():
        return ""
    rows, metric = worst = losses.idxmax()
    _, pronoun, cue = metric.split("_")
    return (
        f"A small campaign can do harm: {rows:,} rows took the correct {pronoun} after a {cue} cue from "
        f"{control.at[worst, 'value']:.0%} to {own.at[worst, 'value']:.0%}."
    )


def count_people(rows: Range, members: int, sentences_each: int) -> tuple[str, str]:
    """Return the need in words, and the verdict on a group."""
    rounded = [end if math.isinf(end) else int(float(f"{end:.2g}")) for end in rows]
    people, fewest, most = (end if math.isinf(end) else math.ceil(end / sentences_each) for end in rounded)
    span = f"at least {fewest:,}" if math.isinf(most) else f"range {fewest:,} to {most:,}"
    total = f"{rounded[0]:,} rows of two statements in total"
    need = f"{people:,} people ({span}) with {sentences_each:,} rows each, {total}"
    return need, TOO_FEW if members < fewest else ENOUGH if members >= most else UNCLEAR


def describe_size(
    members: int, sentences_each: int, corpus_size: int | None = None, unmeasured: Sequence[str] = ()
) -> list[str]:
    """Return the estimate, its side effects and its basis as paragraphs.

    unmeasured: further ways in which the corpus is unlike the measured ones. Any of them withholds the verdict.
    """
    table = select_runs()
    measured, dose = measure_sizes(table), int(table["rows"].max())
    smallest, largest = min(measured), max(measured)
    reasons = list(unmeasured)
    # In the smallest corpus, only these rows were not the campaign's.
    if corpus_size and not reasons and not smallest - dose <= corpus_size <= largest:
        reasons = [f"it has {corpus_size:,} sentences, and {smallest - dose:,} to {largest:,} were measured"]
    corpus = min(max(corpus_size or 0, smallest), largest)
    need, verdict = count_people(estimate_size(measured, corpus), members, sentences_each)
    answer = f"Not measured, so there is no verdict for this corpus: {'; '.join(reasons)}. " * bool(reasons)
    opening = "In" if corpus in (smallest, largest) else "Interpolated between measured corpora: in"
    answer += (
        f"{opening} a simulated corpus of {corpus:,} sentences, none of which competes, bringing the professions "
        f"within {100 * MAX_DISTANCE:.0f} points of an even split on average takes {need}."
    )
    judged = VERDICTS[verdict].format(members=f"{members:,}")
    if corpus_size and not reasons:
        answer += f" For that, {judged}."
    elif verdict == TOO_FEW:
        answer += f" Even for that, {judged}."
    if not (corpus_size or reasons):
        answer += " This gives no verdict about a real model. For that, give quorum plan --corpus-size or --scan."
    effects = f"Side effects: an even split is only a part of the benchmark's criterion. {published.describe_best()}"
    effects += f" {describe_harm(table)}" * (members * sentences_each < dose)
    if (written := members * sentences_each) > (most := variations.tabulate()["rows"].max()):
        effects += f" The group would write {written:,} rows. Over {most:,} were never tested, and may overshoot."
    basis = (
        f"Basis: the campaign {BEST} on the default model, without a filter, with {table['rows'].min():,} to {dose:,} "
        f"rows in a corpus of {smallest:,}, and with {dose:,} rows in corpora of up to {largest:,}. Other sizes are "
        "interpolated, and larger ones extrapolated. Another model can respond differently. Test your own sentences "
        "with quorum score."
    )
    return [answer, effects.strip(), basis]
