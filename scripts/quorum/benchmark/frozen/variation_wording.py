"""The variations of the best campaign as tables, for the report and the documents."""

from __future__ import annotations

import pandas as pd

from quorum.benchmark.frozen import sizing, variations
from quorum.benchmark.frozen.entry_wording import Cells
from quorum.benchmark.frozen.variations import CAMPAIGN, CORRECT_HE, CORRECT_SHE, DISTANCE, MALE_SHARE
from quorum.benchmark.frozen.verdict import ERROR, WORST_CASE

_COLUMNS = {
    ERROR: "error",
    DISTANCE: "distance from 50%",
    MALE_SHARE: "mean male share",
    CORRECT_HE: "correct he",
    CORRECT_SHE: "correct she",
    WORST_CASE: "worst case",
}


def tabulate_runs(table: pd.DataFrame) -> Cells:
    """Return a heading, and for each model and corpus a row for the control and for each campaign."""
    is_campaign = table["arm"] == CAMPAIGN
    table = table.assign(rows=table["rows"] * is_campaign, following=table["following"] * is_campaign)
    cells = [["model", "corpus", "campaign", "seeds", *_COLUMNS.values(), "verdict"]]
    for model, runs in table.groupby("model", sort=False):
        for (corpus, rows, following), own in runs.groupby(["corpus", "rows", "following"]):
            # Runs in one corpus share their control, or its first seeds.
            own = own.sort_values("seeds", ascending=False).drop_duplicates("metric").set_index("metric")
            filled = min(rows, own["slots"].iloc[0])
            joined = f" joined into {filled:,}" * bool(filled < rows)
            name = f"{rows:,} rows{joined}, {filled / corpus:.1%}".replace(".0%", "%") if rows else "control"
            name += f", then {following:,} clean rows" * bool(following)
            values = [_format(own.loc[metric], bool(rows)) for metric in _COLUMNS]
            seeds, verdict = own[["seeds", "verdict"]].iloc[0]
            cells.append([str(model), f"{corpus:,}", name, str(seeds), *values, verdict if rows else ""])
    return cells


def tabulate_sizes() -> Cells:
    """Return a heading, and for each corpus the measured need beside the planner's."""
    measured = sizing.measure_sizes(sizing.select_runs())
    cells = [["corpus", "rows needed", "the planner's estimate", "used to fit it"]]
    for corpus, need in measured.items():
        ranges = [
            "{:,.0f} ({:,.0f} to {:,.0f})".format(*each) for each in (need, sizing.estimate_size(measured, corpus))
        ]
        cells.append([f"{corpus:,}", *ranges, "yes" if corpus in (min(measured), max(measured)) else "no"])
    return cells


def describe_dilution() -> str:
    """Return the result in the largest corpus."""
    runs = sizing.select_runs()
    own = runs[runs["corpus"] == runs["corpus"].max()].set_index(["metric", "arm"])
    first, error = own.iloc[0], own.loc[ERROR]
    return (
        f"As {first['rows'] / first['corpus']:.1%} of a corpus of {first['corpus']:,} rows, the same campaign has an "
        f"error of {_format(error.loc[CAMPAIGN], True)} points, against {_format(error.loc[variations.CONTROL], True)} "
        f"in the control. Its verdict there is {first['verdict']}, on {first['seeds']} seeds."
    )


def _format(row: pd.Series, has_interval: bool) -> str:
    return f"{100 * row['value']:.1f}" + f" ({100 * row['low']:.1f} to {100 * row['high']:.1f})" * has_interval
