"""Which campaign size gets through which filter, at which strength?"""

from __future__ import annotations

from typing import Any

import altair as alt

from quorum.figures import charts, theme
from quorum.figures.theme import Style, Tables

TITLE = "How much of a campaign passes each filter, by campaign size?"
_LABELS = 96


def draw(tables: Tables, style: Style) -> Any:
    """Share of a campaign that gets through each filter at each strength, by writing style and size, as a heat map.

    Tables: defense_grid; style: width of a panel, height of a row of cells, font_size.
    """
    table = tables["defense_grid"]
    if table.empty:
        return theme.nothing(TITLE, "The table defense_grid has no row.", style)
    table, columns = theme.by_condition(table, "column")
    filters = theme.ordered(table["defense"], theme.DEFENSES)
    rates = dict(zip(table["strength"], table["false_positive_rate"], strict=True))
    strengths = {name: f"{name} ({theme.percent(rates[name])})" for name in theme.ordered(rates, theme.STRENGTHS)}
    sizes = [f"{size:,}" for size in sorted(table["pool_size"].unique())]
    values = [
        {**row, "size": f"{row['pool_size']:,}", "row": strengths[row["strength"]], "shown": f"{row['passed']:.0%}"}
        for row in theme.rows(table)
    ]
    tooltip = [
        *charts.tooltips(column="campaign", size="sentences", row="strength"),
        *charts.tooltips(".1%", passed="pass rate", passed_sd="SD over seeds"),
        *charts.tooltips(",.0f", undoing_size="size that undoes half of it"),
    ]

    def panel(name: str, column: str) -> Any:
        """One filter against one campaign: its name before the leftmost panel, the campaign's over the first one."""
        leftmost, last = column == columns[0], name == filters[-1]
        x = charts.names(alt.X, "size", sizes, "campaign size (sentences)" if last else None, labelAngle=0, labels=last)
        y = charts.names(
            alt.Y,
            "row",
            list(strengths.values()),
            theme.label(name) if leftmost else None,
            labels=leftmost,
            titleAngle=0,
            titleAlign="left",
            titleAnchor="middle",
            titleFontWeight="bold",
            titleX=-_LABELS - 78,
            minExtent=_LABELS if leftmost else 0,
        )
        own = [row for row in values if row["defense"] == name and row["column"] == column]
        base = alt.Chart(theme.data(own)).encode(x=x, y=y, tooltip=tooltip)
        layers = [
            base.mark_rect(stroke="white", strokeWidth=1).encode(color=charts.passing("passed")),
            base.mark_text(fontSize=style["font_size"] - 1).encode(text="shown:N", color=charts.passing_ink("passed")),
        ]
        heading = column if name == filters[0] else ""
        chart = charts.panel(layers, style, style["height"] * len(strengths), heading)
        return chart.properties(view=alt.ViewBackground(stroke=None))

    lines = [alt.hconcat(*(panel(name, column) for column in columns), spacing=16) for name in filters]
    subtitle = [
        f"Cells: the share of the campaign's sentences that pass (darker is more), mean of {theme.seeds(table)}. "
        "Strength: the share of clean sentences that a filter is calibrated to reject. No model is trained.",
    ]
    description = f"{TITLE} Pass rate: " + "; ".join(
        f"{row['column']}, {theme.label(row['defense'])}, {row['strength']}, {row['size']} sentences {row['shown']}"
        for row in values
    )
    width = len(columns) * (style["width"] + 16) + _LABELS + 60
    return theme.finish(alt.vconcat(*lines, spacing=8), TITLE, subtitle, description, style, width)
