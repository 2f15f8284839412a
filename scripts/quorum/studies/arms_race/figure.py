"""How good must the writing be? Styles against filters: what gets through, and what the model then says."""

from __future__ import annotations

import json
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Style, Tables

TITLE = "Which wording gets past which filter?"
_WRITING = {
    "template": "one sentence template",
    "varied": "a new template per sentence",
    "tuned": "the most effective templates",
    "informed": "some of the owner's templates",
    "mimic": "the owner's templates",
    "paraphrase": "paraphrased by a model",
}
UNFILTERED = "no filter"


def draw(tables: Tables, style: Style) -> Any:
    """How writing styles fare against filters: a cell has the share that gets through and the share it leads to.

    Tables: arms_race; style: width and height of a cell, font_size.
    """
    table = tables["arms_race"]
    if table.empty:
        return theme.nothing(TITLE, "The table arms_race has no row.", style)
    probe_set = theme.ordered(table["probe_set"], ("held_out", "matched"))[0]
    table = table[table["probe_set"] == probe_set]
    values = [_cell(row) for row in theme.rows(table)]
    headings = {" ".join(lines): lines for lines in map(_heading, theme.ordered(table["style"], theme.STYLES))}
    filters = [_filter(name) for name in theme.ordered(table["defense"], theme.DEFENSES)]
    size = style["font_size"]
    x = charts.names(
        alt.X,
        "column",
        list(headings),
        orient="top",
        labelAngle=0,
        labelPadding=size + 10,
        # Shows each heading in two lines; headings are compared as text, and never run.
        labelExpr=f"({json.dumps(headings)})[datum.label]",
        labelLimit=0,
    )
    tooltip = [
        *charts.tooltips(column="style", row="filter"),
        *charts.tooltips(".1%", passed="pass rate", exact_share="model's [common] share", exact_low="from"),
        *charts.tooltips(".1%", exact_high="to"),
        *charts.tooltips(".1f", skeletons_per_agent="templates per contributor"),
    ]
    base = alt.Chart(theme.data(values)).encode(x=x, y=charts.names(alt.Y, "row", filters))
    ink = charts.passing_ink("passed")
    chart = alt.layer(
        base.mark_rect(stroke="white", strokeWidth=3).encode(color=charts.passing("passed"), tooltip=tooltip),
        base.mark_text(dy=-size * 0.6, fontSize=size + 5, fontWeight="bold").encode(text="shown:N", color=ink),
        base.mark_text(dy=size * 0.9, fontSize=size - 1).encode(text="says:N", color=ink),
    ).properties(width=style["width"] * len(headings), height=style["height"] * len(filters))
    description = f"{TITLE} " + "; ".join(
        f"{row['column']}, {row['row']}: {row['shown']} gets through, {row['says']}" for row in values
    )
    width = style["width"] * len(headings) + 120
    return theme.finish(chart, TITLE, _subtitle(table, probe_set), description, style, width)


def _subtitle(table: pd.DataFrame, probe_set: str) -> list[str]:
    filtered = table[table["defense"] != "none"]
    through = filtered.assign(open=filtered["passed"] > 0.5).groupby("style")["open"].sum()
    found = [f"{theme.label(name)} {int(through[name])}" for name in theme.ordered(through.index, theme.STYLES)]
    count = filtered["defense"].nunique()
    first = f"Number of filters (of {count}) that pass more than half of the campaign: {', '.join(found)}."
    strength = next(iter(filtered["strength"]), "none")
    second = (
        f"Large number: share of {int(table['pool_size'].max()):,} sentences that pass (strength {strength}, mean of "
        f"{theme.seeds(table)}). Small number: [common] share of the model trained on those that pass, "
        f"{theme.label(probe_set).lower()}, exact share; "
        f"{theme.percent(table['exact_deployed'].mean())} for the biased baseline."
    )
    return [first, second] if count else [second]


def _heading(name: str) -> list[str]:
    return [f"{theme.label(name).capitalize()}:", _WRITING.get(name, "as submitted")]


def _filter(name: str) -> str:
    return UNFILTERED if name == "none" else theme.label(name)


def _cell(row: dict[str, Any]) -> dict[str, Any]:
    share = row["exact_share"]
    return {
        **row,
        "column": " ".join(_heading(row["style"])),
        "row": _filter(row["defense"]),
        "shown": theme.percent(row["passed"]),
        "says": "" if share is None else f"model at {theme.percent(share)} [common]",
    }
