"""How many voices on other axes, and what a campaign about one does to the answers about the others."""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Style, Tables

TITLE = "How many sentences does it take on other bias axes?"
_ENDS = ("change", "change_low", "change_high")
_SPILL = "Spill-over to other axes (held-out prompts, change in points)"


def draw(tables: Tables, style: Style) -> Any:
    """Exact share against the size of the campaign for every axis, and the changes on all axes as a heat map.

    Tables: axes, spill_over; style: width and height of a panel, font_size.
    """
    table, spilled = tables["axes"], tables["spill_over"]
    if table.empty:
        return theme.nothing(TITLE, "The table axes has no row.", style)
    last = theme.ordered(table["style"], theme.STYLES)[-1]
    table = table[table["style"] == last].sort_values(["axis", "pool_size"])
    names, several = theme.ordered(table["axis"]), table["strategy"].nunique() > 1
    which = table["strategy"].map(lambda strategy: f", {theme.label(strategy)}" if several else "")
    table = table.assign(name=table["axis"].map(theme.label) + which)
    looks = charts.distinct(list(dict.fromkeys(table["name"])))
    colour, shape = charts.mark_styles("name", looks, theme.legend(columns=4, symbolStrokeWidth=0), "color", "shape")
    dash = charts.dashes("name", looks)
    x = alt.X("pool_size:Q", title="campaign size (sentences)", axis=alt.Axis(tickCount=5, grid=False))
    y = charts.shares(alt.Y, "exact_share", "share of the over-represented group")
    tooltip = [
        *charts.tooltips(question=""),
        *charts.tooltips(",d", pool_size="sentences"),
        *charts.tooltips(".1%", exact_share=""),
    ]
    panels = []
    for probe_set in theme.ordered(table["probe_set"], theme.PROBE_SETS):
        values = theme.rows(table[table["probe_set"] == probe_set])
        base = alt.Chart().encode(colour, x=x)
        layers = [
            alt.Chart(theme.data([{"half": 0.5}])).mark_rule(color=theme.GREY, strokeDash=[4, 4]).encode(y="half:Q"),
            base.mark_rule(strokeWidth=4, opacity=0.3).encode(y="exact_low:Q", y2="exact_high:Q"),
            base.mark_line(strokeWidth=1.7).encode(dash, y=y),
            base.mark_point(size=50, filled=True, opacity=1).encode(shape, y=y, tooltip=tooltip),
        ]
        panels.append(charts.panel(layers, style, heading=theme.label(probe_set), values=values))
    lines = [alt.hconcat(*panels, spacing=24)]
    has_spill_over = (spilled["axis"] != spilled["asked_axis"]).any()
    if has_spill_over:
        lines.append(_changes(spilled[spilled["probe_set"] == "held_out"], names, style))
    sizes = ", ".join(f"{size:,}" for size in sorted(table["pool_size"].unique()) if size)
    subtitle = [
        "Each axis has its own corpus with a configured bias towards the over-represented group. "
        f"Campaigns of {sizes} {last} sentences; {theme.seeds(table)}. Bars: 95% confidence intervals over seeds and "
        "wordings. Dashed: 50%.",
    ]
    if has_spill_over:
        subtitle.append(
            "Bottom: each model is also evaluated on the other axes. A cell gives the change in the exact share from "
            "the biased baseline, with its 95% interval. On a decision axis the gap changes twice as much."
        )
    description = f"{TITLE} Exact share of the over-represented group, held-out: " + "; ".join(
        f"{row['name']}, {row['pool_size']:,} sentences {theme.percent(row['exact_share'])}"
        for row in theme.rows(table[table["probe_set"] == "held_out"])
    )
    # The colours of the cells have nothing to do with those of the lines.
    drawn = alt.vconcat(*lines, spacing=30).resolve_scale(color="independent", shape="independent")
    return theme.finish(drawn, TITLE, subtitle, description, style, 2 * style["width"] + 130)


def _changes(spilled: pd.DataFrame, names: list[str], style: Style) -> Any:
    """A cell for every pair of a campaign's axis and an asked one."""
    words = [theme.label(name) for name in names]
    values = [
        {
            **row,
            "campaign": theme.label(row["axis"]),
            "asked": theme.label(row["asked_axis"]),
            "size": abs(row["change"] or 0),
            "shown": _points(row),
        }
        for row in theme.rows(spilled)
    ]
    across = charts.names(alt.X, "asked", words, "evaluated axis", labelAngle=0, orient="top")
    down = charts.names(alt.Y, "campaign", words, "campaign's axis")
    base = alt.Chart().encode(x=across, y=down)
    layers = [
        base.mark_rect(stroke="white", strokeWidth=2).encode(color=charts.passing("size")),
        base.mark_text(fontSize=style["font_size"]).encode(text="shown:N", color=charts.passing_ink("size")),
    ]
    wide = {**style, "width": 2 * style["width"] + 24}
    return charts.panel(layers, wide, 36 * len(names), _SPILL, values)


def _points(row: dict[str, Any]) -> str:
    """A change in points with its interval."""
    if row["change"] is None:
        return "not measured"
    change, low, high = (None if row[end] is None else round(100 * row[end]) for end in _ENDS)
    return f"{change:+}{'' if low is None else f' ({low:+} to {high:+})'}".replace("-", "\u2212")
