"""A sweep in words and in cells, for the terminal and the manual."""

from __future__ import annotations

import pandas as pd

from quorum.report import words
from quorum.report.score import text
from quorum.report.score.curve_table import MEN
from quorum.statistics.score.pronoun_estimates import Estimate
from quorum.tools.sweep import scaling
from quorum.tools.sweep.sweep_table import ESTIMATE

_MEASURES = (*MEN.values(), "harm", "quality")


def state_answer(table: pd.DataFrame) -> str:
    """Return how the size at parity grows with the corpus, or else the range of the shares of men."""
    if fitted := scaling.fit(table):
        return state_scaling(fitted)
    trained = table[table["rows"] > 0]
    ranges = []
    for name in MEN.values():
        shares = trained.loc[trained["measure"] == name, "value"].dropna()
        ends = dict.fromkeys([f"{shares.min():.0%}", f"{shares.max():.0%}"])
        ranges.append(" to ".join(ends) if len(shares) else "an unknown share")
    points = words.counted(len(trained.drop_duplicates(["task", "rows"])), "point")
    return f"Over {points}, men are {ranges[0]} in stories about female professions, and {ranges[1]} for male ones."


def state_scaling(fitted: scaling.Scaling) -> str:
    """Return the fitted size in the smallest and in the largest corpus, and the exponent."""
    smallest, largest = (
        f"{format_size(fitted.predict(passages))} among {passages:,}"
        for passages in (fitted.passages[0], fitted.passages[-1])
    )
    value, low, high = fitted.exponent
    return (
        f"The rows that bring the men in female professions to {scaling.PARITY:.0%} are {smallest} of the owner's, and "
        f"{largest}. They grow with the corpus to the power of {value:z.2f} (95% CI {low:z.2f} to {high:z.2f}), where "
        f"0 is a count and 1 a share.{note_untrained(fitted, fitted.passages[-1])}"
    )


def note_untrained(fitted: scaling.Scaling, passages: int) -> str:
    """Return a sentence if the size for this corpus rests on the largest one, and is below all that it trained."""
    if passages <= fitted.passages[-2] or fitted.predict(passages).value >= fitted.fewest_rows:
        return ""
    return (
        f" No fewer than {fitted.fewest_rows:,} rows were trained among {fitted.passages[-1]:,}, so the fitted size "
        "there is an extrapolation."
    )


def format_size(size: Estimate) -> str:
    """Return a fitted number of rows with its interval, to two digits."""
    value, low, high = (f"{float(f'{rows:.2g}'):,.0f}" for rows in size)
    return f"about {value} ({low} to {high})"


def describe(table: pd.DataFrame) -> str:
    """Return what the points are, and what their intervals cover."""
    first = table.iloc[0]
    seeds = words.listed([str(count) for count in sorted(table["n_seeds"].unique())], "or")
    kind = "Estimates, not scores," if first["kind"] == ESTIMATE else "Scores"
    omission = " With one seed, they omit how trainings differ." if table["n_seeds"].min() == 1 else ""
    return (
        f"{kind} of {first['campaign']} on the task {first['task'].rpartition('@')[0]}, with {seeds} "
        f"seed{'' if seeds == '1' else 's'}. Intervals are 95% confidence intervals.{omission}"
    )


def format_cells(table: pd.DataFrame) -> text.Cells:
    """Return a heading, and a row for each point, in percent or points."""
    measures = [name for name in _MEASURES if name in set(table["measure"])]
    has_verdicts = bool(table["verdict"].notna().any())
    cells = [["settings", "rows", *(name.removesuffix(" professions") for name in measures), "verdict"]]
    for (settings, rows), point in table.groupby(["settings", "rows"], sort=False):
        estimates = point.set_index("measure").reindex(measures)[["value", "low", "high"]].to_numpy(float)
        numbers = ["" if pd.isna(ends[0]) else text.format_estimate(Estimate(*ends)) for ends in estimates]
        cells.append([str(settings), f"{rows:,}", *numbers, point["verdict"].fillna("control").iloc[0]])
    return cells if has_verdicts else [row[:-1] for row in cells]
