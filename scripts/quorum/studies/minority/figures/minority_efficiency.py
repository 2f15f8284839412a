"""Who needs fewer labels? Each way to choose rows against random choice, by pairs of runs with the same people."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Rows, Style, Tables
from quorum.studies.minority.figures import people

TITLE = "Does targeted selection need fewer label flips than random selection?"
NOT_REACHED = "reached in at most half of runs"
_TARGETS = {0.75: "three quarters", 0.5: "one half", 0.25: "one quarter"}


def draw(tables: Tables, style: Style) -> Any:
    """Relabelled rows that each method needs more or fewer than random choice, until EqOd is a share of its start.

    Tables: minority_efficiency; style: width and height of a panel, font_size.
    """
    table = tables["minority_efficiency"]
    table = _without_censored(table[table["measure"] == "eqod"])
    if table.empty:
        return theme.nothing(TITLE, "The table minority_efficiency has no method beside random choice.", style)
    table = table[table["alpha"] == people.main_alpha(table)]
    values = _rows(table)
    colour, shape = charts.mark_styles("kind", people.method_looks(table["method"]), theme.legend(), "color", "shape")
    order = list(dict.fromkeys(row["name"] for row in values))
    tooltip = [
        *charts.tooltips(name="method"),
        *charts.tooltips(",.0f", flips="relabelled rows"),
        *charts.tooltips("+,.0f", value="compared with random choice", low="95% interval from", high="to"),
        *charts.tooltips(".0%", reached_share="runs that reach the target"),
    ]

    def panel(dataset: str, learner: str, target: float, first: bool, lowest: bool) -> Any:
        of_dataset = [row for row in values if row["dataset"] == dataset and row["learner"] == learner]
        cells = [0.0, *(row[end] for row in of_dataset for end in ("low", "value", "high") if row[end] is not None)]
        ends = charts.beyond(pd.Series(cells), 0.06)
        compared = ["relabelled rows,", "method minus random"] if lowest else None
        x = charts.numbers(alt.X, "value", compared, ends, format="+,~f", tickCount=4, labels=lowest, grid=False)
        title = f"to {_TARGETS.get(target, theme.percent(target))}" if first else None
        y = alt.Y(
            "name:N",
            sort=order,
            scale=alt.Scale(domain=order),
            title=title,
            axis=alt.Axis(labels=first, ticks=False, labelLimit=200, titlePadding=10),
        )
        own = [row for row in of_dataset if row["target"] == target]
        chart = alt.Chart()
        layers = [
            chart.mark_rule(strokeWidth=1.6).encode(colour, x=alt.X("low:Q"), x2="high:Q", y=y),
            chart.mark_point(size=46, filled=True, opacity=1).encode(colour, shape, x=x, y=y, tooltip=tooltip),
        ]
        if any(row["value"] is not None for row in own):
            layers.insert(0, chart.mark_rule(color=theme.GREY, strokeWidth=1.2).encode(x=alt.datum(0)))
        if any(row["value"] is None for row in own):
            note = chart.transform_filter("!isValid(datum.value)").mark_text(text=NOT_REACHED, color=theme.GREY)
            layers.append(note.encode(x=alt.datum(sum(ends) / 2), y=y))
        return layers, own

    targets = sorted(set(table["target"].tolist()), reverse=True)
    chart, width = people.by_dataset(table, targets, panel, style, gap=18)
    pairs = "Runs are paired by data split. Bars: 95% confidence intervals of the mean difference. "
    pairs = pairs if table["n_runs"].max() > 1 else ""
    subtitle = [
        "Relabelled rows needed until the equalized-odds (EqOd) violation falls to three quarters, one half or one "
        "quarter. Left of the line: fewer than with random selection. "
        f"{theme.percent(table['alpha'].iloc[0])} of the minority participate; {people.runs_words(table)}.",
        f"{pairs}A run that misses the target counts with the largest number tried. No difference is shown where "
        "neither the method nor random selection reaches the target in most runs. 10 known: the collective knows "
        "only 10 majority rows.",
    ]
    half = table[table["target"] == 0.5]
    description = f"{TITLE} Rows compared with random choice at one half: " + "; ".join(
        f"{theme.dataset(row['dataset'])}, {theme.label(row['learner'])}, {_name(row)}: "
        + (NOT_REACHED if row["flips_minus_random"] is None else f"{row['flips_minus_random']:+z,.0f}")
        for row in theme.rows(half)
    )
    return theme.finish(chart, TITLE, subtitle, description, style, width)


def _without_censored(table: pd.DataFrame) -> pd.DataFrame:
    """The comparisons with random selection, emptied where neither side reaches the target in most runs.

    Both sides then count with the largest number tried, and their difference of about 0 means nothing.
    """
    keys = ["dataset", "learner", "alpha", "target"]
    at_random = table["reached_share"].where(table["method"] == "random")
    at_random = at_random.groupby([table[key] for key in keys]).transform("max")
    censored = (table["reached_share"] <= 0.5) & (at_random <= 0.5)
    emptied = {name: table[name].mask(censored) for name in ("flips_minus_random", "low", "high")}
    return table.assign(**emptied)[table["flips_minus_random"].notna()]


def _name(row: Mapping[str, Any]) -> str:
    known = "" if row["knowledge"] == "all" else f", {row['knowledge']} known"
    return f"{theme.label(row['method'])}{known}"


def _rows(table: pd.DataFrame) -> Rows:
    """One row per method, knowledge and target; those that know all come first."""
    rank = {name: at for at, name in enumerate(theme.ordered(table["method"], people.METHODS))}
    ordered = table.assign(limited=table["knowledge"] != "all", rank=table["method"].map(rank))
    return [
        {**row, "kind": theme.label(row["method"]), "name": _name(row), "value": row["flips_minus_random"]}
        for row in theme.rows(ordered.sort_values(["limited", "rank"], kind="stable"))
    ]
