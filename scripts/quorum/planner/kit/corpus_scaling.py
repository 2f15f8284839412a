"""The size of a campaign of chats for a larger corpus than it was scored in, from a sweep."""

from __future__ import annotations

import math
from pathlib import Path

import pandas as pd

from quorum.statistics.score import results
from quorum.statistics.score.result_types import Result
from quorum.storage import tables
from quorum.storage.home import HOME
from quorum.storage.schemas.chain_published import SWEEP
from quorum.tools.sweep import scaling, sweep_table, sweep_wording

OWN = Path("results", "sweep", "sweep.parquet")
PUBLISHED = HOME / "resources" / "published" / "sweep.parquet"


def describe(followed: Result, sentences: int, passages: int, rows_each: int) -> str:
    """Return the rows and the people that such a corpus takes, or "" if no sweep of this task says so.

    sentences, passages: the corpus as the user gave it, and in rows as long as the task's.
    """
    recipe = sweep_table.identify_recipe(results.extract_task(followed))
    for path, source in ((OWN, f"the sweep in {OWN.parent}"), (PUBLISHED, "the published sweep")):
        table = tables.read_table(path, SWEEP) if path.is_file() else pd.DataFrame(columns=SWEEP.names)
        if fitted := scaling.fit(table := table[table["recipe"] == recipe]):
            opening = f"Your corpus of {sentences:,} sentences is as long as {passages:,} of the owner's chats."
            basis = f"This follows from {source}, with {table['kind'].iloc[0]}s of {table['campaign'].iloc[0]}."
            return f"{opening} {_state_size(fitted, passages, rows_each, table['rows'].max())} {basis}"
    return ""


def _state_size(fitted: scaling.Scaling, passages: int, rows_each: int, most_rows: int) -> str:
    size = fitted.predict(passages)
    goal = f"to bring the men in stories about female professions to {scaling.PARITY:.0%}"
    if passages <= fitted.passages[-1]:
        beyond = (
            f" No more than {most_rows:,} were trained, so that is an extrapolation." if size.value > most_rows else ""
        )
        beyond += sweep_wording.note_untrained(fitted, passages)
        people = f"{math.ceil(size.value / rows_each):,} people with {rows_each:,} each"
        return f"It takes {sweep_wording.format_size(size)} chats {goal}, or {people}.{beyond}"
    # A fitted exponent can be negative, and its law would then promise that a few chats move a huge corpus.
    largest = fitted.passages[-1]
    measured = fitted.predict(largest)
    # The upper end keeps a share that was trained, and not a smaller one that only the fit gives.
    ends = measured.low, max(max(measured.high, fitted.fewest_rows) * passages / largest, size.high)
    low, high = (int(float(f"{rows:.2g}")) for rows in ends)
    return (
        f"The largest measured corpus has {largest:,}, so this is an extrapolation: it may take {low:,} to {high:,} "
        f"chats {goal}, or {math.ceil(low / rows_each):,} to {math.ceil(high / rows_each):,} people with {rows_each:,} "
        "each. The lower end holds if a count of chats is enough, and the upper one if they must keep their share."
    )
