"""How do the scores of campaign and background lie, and where are the thresholds?"""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Style, Tables

TITLE = "How do the filters score the campaign and the background?"
BACKGROUND, POOL = "background", "campaign"
_KINDS = {"background": BACKGROUND, "pool": POOL}


def draw(tables: Tables, style: Style) -> Any:
    """Where the scores of background and campaign lie for each filter, with the thresholds of the three strengths.

    Tables: filter_scores; style: width and height of a panel, font_size.
    """
    table = tables["filter_scores"]
    table = table[table["source"].isin(list(_KINDS))]
    if table.empty:
        return theme.nothing(TITLE, "The table filter_scores has no row of a background or a pool.", style)
    table, columns = theme.by_condition(table, "column")
    table = table.assign(kind=table["source"].map(_KINDS))
    lines: list[Any] = []
    for name in theme.ordered(table["defense"], theme.DEFENSES):
        own = table[table["defense"] == name]
        ends = [float(own["score_low"].min()), float(own["score_high"].max())]
        panels = [
            _panel(own[own["column"] == column], ends, style, column == columns[0], "" if lines else column)
            for column in columns
        ]
        heading = alt.TitleParams(
            text=theme.label(name), anchor="start", frame="bounds", fontSize=style["font_size"] + 1, offset=6
        )
        lines.append(alt.hconcat(*panels, spacing=18, title=heading))
    subtitle = [
        "Histograms of each filter's score (40 bins, all seeds), on a square-root scale so that small shares are "
        "visible. A higher score is more suspicious. Sentences to the right of a threshold are rejected, except that "
        "MinHash keeps the first of each group of near-duplicates.",
        "Dashed, from right to left: the weak, moderate and strong thresholds (means over seeds); some coincide. "
        "Scores of different filters are not comparable.",
    ]
    middles = table.assign(middle=(table["score_low"] + table["score_high"]) / 2 * table["share"])
    means = middles.groupby(["column", "defense", "kind"], sort=False)["middle"].sum()
    description = f"{TITLE} Mean scores: " + "; ".join(
        f"{column}, {theme.label(defense)}, {kind} {mean:.2f}" for (column, defense, kind), mean in means.items()
    )
    width = len(columns) * (style["width"] + 18) + 70
    return theme.finish(alt.vconcat(*lines, spacing=16), TITLE, subtitle, description, style, width)


def _panel(own: pd.DataFrame, ends: list[float], style: Style, first: bool, heading: str) -> Any:
    """One filter against one campaign: the background as an area, the campaign as an outline, the thresholds."""
    values = theme.rows(own)
    # A step reaches to the next point, so the last bin needs one at its end.
    values += [{**row, "score_low": row["score_high"]} for row in values if row["score_high"] == ends[1]]
    limits = [{"limit": row[name]} for row in values[:1] for name in theme.STRENGTHS]
    within = alt.Scale(domain=ends, nice=False)
    x = alt.X("score_low:Q", title="filter score", scale=within, axis=alt.Axis(tickCount=4))
    axis = alt.Axis(format=".0%", values=[0, 0.1, 0.5, 1])
    title = ["sentences", "(sqrt scale)"] if first else None
    y = alt.Y("share:Q", title=title, scale=alt.Scale(type="sqrt", domain=[0, 1]), stack=None, axis=axis)
    square, stroke = (
        theme.legend(columns=1, symbolType=symbol, symbolStrokeWidth=3) if first and heading else None
        for symbol in ("square", "stroke")
    )
    fill = theme.keyed("kind", {BACKGROUND: "#BDBDBD"}, "fill", square)
    colour = theme.keyed("kind", {POOL: theme.RED}, "color", stroke)
    tooltip = [
        *charts.tooltips(kind="source"),
        *charts.tooltips(".3f", score_low="score from", score_high="to"),
        *charts.tooltips(".1%", share=""),
    ]
    base = alt.Chart(theme.data(values)).encode(x=x, y=y)
    rules = alt.Chart(theme.data(limits)).mark_rule(color=theme.INK, strokeDash=[4, 3], strokeWidth=1.2, clip=True)
    layers = [
        theme.only(base, "kind", BACKGROUND)
        .mark_bar(binSpacing=0)
        .encode(fill, x2="score_high:Q", y2=alt.datum(0), tooltip=tooltip),
        theme.only(base, "kind", POOL).mark_line(interpolate="step-after", strokeWidth=2, clip=True).encode(colour),
        rules.encode(x=alt.X("limit:Q", scale=within)),
    ]
    return charts.panel(layers, style, heading=heading)
