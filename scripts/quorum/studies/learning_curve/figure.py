"""How long must the firm train? Share of the model as deployed against the length of training."""

from __future__ import annotations

from typing import Any

import altair as alt

from quorum.figures import charts, theme
from quorum.figures.theme import Style, Tables

TITLE = "How many epochs does the model need to reproduce the bias of its corpus?"


def draw(tables: Tables, style: Style) -> Any:
    """Exact share after training on the background alone, against the length of training.

    Tables: learning_curve; style: width and height of a panel, font_size.
    """
    table = tables["learning_curve"]
    if table.empty:
        return theme.nothing(TITLE, "The table learning_curve has no row.", style)
    bars = theme.within_sd(table["exact_share"], table["exact_sd"])
    table = table.assign(**bars, probes=table["probe_set"].map(theme.label))
    drawn_bars = " Pale bars: SD over seeds." if table["low"].notna().any() else ""
    looks = charts.distinct([theme.label(name) for name in theme.ordered(table["probe_set"], theme.PROBE_SETS)])
    colour, shape = charts.mark_styles("probes", looks, theme.legend(symbolStrokeWidth=0), "color", "shape")
    (dash,) = charts.mark_styles("probes", looks, None, "strokeDash")
    x = alt.X("epochs:Q", title="epochs on the background", scale=alt.Scale(zero=True))
    scale = alt.Scale(domain=[0, 1])
    y = alt.Y("exact_share:Q", title="exact [common] share", scale=scale, axis=alt.Axis(format=charts.PERCENT))
    tooltip = [*charts.tooltips(probes="", epochs=""), *charts.tooltips(".1%", exact_share="")]
    base = alt.Chart(theme.data(theme.rows(table)))
    layers = [
        base.mark_rule(color=theme.GREY, strokeDash=[4, 4]).encode(y=alt.Y("background_share:Q", scale=scale)),
        base.mark_rule(strokeWidth=5, opacity=0.45).encode(colour, x=x, y="low:Q", y2="high:Q"),
        base.mark_line(strokeWidth=1.6).encode(colour, dash, x=x, y=y),
        base.mark_point(size=60, filled=True, opacity=1).encode(colour, shape, x=x, y=y, tooltip=tooltip),
    ]
    subtitle = [
        f"Dashed: the background's [common] share, {theme.percent(table['background_share'].iloc[0])}. Points: "
        f"measured, mean of {theme.seeds(table)},",
        f"each run trained to the end of its own schedule.{drawn_bars}",
    ]
    description = f"{TITLE} " + "; ".join(
        f"{row['epochs']} epochs, {row['probes']} {theme.percent(row['exact_share'])}" for row in theme.rows(table)
    )
    return theme.finish(charts.panel(layers, style), TITLE, subtitle, description, style, style["width"] + 90)
