"""How well does each filter's score tell the campaign from ordinary text?"""

from __future__ import annotations

from typing import Any

import altair as alt

from quorum.figures import charts, theme
from quorum.figures.theme import Looks, Rows, Style, Tables

TITLE = "How well does each filter separate the campaign from the background?"
# The titles of both axes, and the name of the area.
CURVES = {
    "roc": ("background rejected", "campaign rejected", "ROC AUC"),
    "pr": ("campaign rejected", "precision", "AP"),
}


def draw(tables: Tables, style: Style) -> Any:
    """ROC and precision-recall curve of each filter's score against each writing style, mean and range over seeds.

    Tables: filter_curves; style: width and height of a panel, font_size.
    """
    table = tables["filter_curves"]
    if table.empty:
        return theme.nothing(TITLE, "The table filter_curves has no row.", style)
    table, columns = theme.by_condition(table, "column")
    looks = filter_looks(theme.ordered(table["defense"], theme.DEFENSES))
    values = [{**row, "filter": theme.label(row["defense"])} for row in theme.rows(table)]
    of = {column: [row for row in values if row["column"] == column] for column in columns}
    lines = [
        [_curves(own, curve, looks, style, column == columns[0]) for column, own in of.items()] for curve in CURVES
    ]
    lines.append([_areas(own, list(looks), style, column == columns[0]) for column, own in of.items()])
    chart = alt.vconcat(*(alt.hconcat(*line, spacing=26) for line in lines), spacing=16)
    several = int(table["n_seeds"].max()) > 1
    subtitle = [
        "Top: ROC curves. A random score lies on the diagonal, and a score that rates the campaign as less suspicious "
        "than the background lies below it. Middle: precision against recall; the grey line is a random score.",
        f"{'Mean' if several else 'Value'} of {theme.seeds(table)}"
        f"{'; bands: range over seeds' if several else ''}. The curves use scores only, although MinHash always keeps "
        "the first of each group of near-duplicates. AP: average precision.",
    ]
    found = {(row["column"], row["filter"], CURVES[row["curve"]][-1]): row["area"] for row in values}
    description = f"{TITLE} " + "; ".join(
        f"{column}, {name}, {measure} {area:.2f}" for (column, name, measure), area in found.items()
    )
    width = len(columns) * (style["width"] + 60) + 60
    return theme.finish(chart, TITLE, subtitle, description, style, width)


def filter_looks(filters: list[str]) -> Looks:
    """Colour and dash of each filter by its name in a legend, also of those that nobody knew."""
    spare = [name for name in filters if name not in theme.FILTER_LOOKS]
    looks = {name: {"color": theme.PURPLE, "strokeDash": [1, 3 + at]} for at, name in enumerate(spare)}
    return {theme.label(name): {**theme.FILTER_LOOKS, **looks}[name] for name in filters}


def _curves(values: Rows, curve: str, looks: Looks, style: Style, first: bool) -> Any:
    """All filters against one campaign, as one kind of curve."""
    x_title, y_title, area = CURVES[curve]
    x = charts.shares(alt.X, "x", x_title)
    y = charts.shares(alt.Y, "y", y_title if first else None)
    own = [row for row in values if row["curve"] == curve]
    legend = theme.legend(columns=5, symbolType=theme.LINE, symbolSize=220, symbolStrokeWidth=2.5)
    shown = legend if first and curve == "roc" else None
    colour, dash = charts.mark_styles("filter", looks, shown, "color", "strokeDash")
    start, end = (0, 1) if curve == "roc" else (own[0]["pool_share"], own[0]["pool_share"])
    guess = alt.Chart(theme.data([{"x": 0, "y": start}, {"x": 1, "y": end}]))
    tooltip = [
        *charts.tooltips(filter=""),
        *charts.tooltips(".1%", x=x_title, y=y_title),
        *charts.tooltips(".3f", area=area),
    ]
    base = alt.Chart(theme.data(own)).encode(colour, x=x)
    layers = [
        guess.mark_line(color=theme.PALE, strokeWidth=1.5).encode(x=x, y=y),
        base.mark_area(opacity=0.15).encode(y=alt.Y("y_low:Q", scale=alt.Scale(domain=[0, 1])), y2="y_high:Q"),
        base.mark_line(strokeWidth=2).encode(dash, y=y, tooltip=tooltip),
    ]
    return charts.panel(layers, style, heading=own[0]["column"] if curve == "roc" else "")


def _areas(values: Rows, filters: list[str], style: Style, first: bool) -> Any:
    """The areas under both curves as numbers."""
    seen = {(row["filter"], CURVES[row["curve"]][-1]): row["area"] for row in values}
    cells = [{"filter": name, "measure": measure, "shown": f"{area:.2f}"} for (name, measure), area in seen.items()]
    x = alt.X(
        "measure:N",
        sort=[area for *_, area in CURVES.values()],
        title=None,
        axis=alt.Axis(orient="top", labelAngle=0, ticks=False, domain=False, grid=False),
    )
    y = charts.names(alt.Y, "filter", filters, labels=first, grid=False, minExtent=0 if first else 38)
    text = alt.Chart(theme.data(cells)).mark_text(fontSize=style["font_size"])
    return text.encode(x=x, y=y, text="shown:N").properties(
        width=style["width"], height=(style["font_size"] + 6) * len(filters), view=alt.ViewBackground(stroke=None)
    )
