"""Are patients treated alike? The gap between two groups' decisions against the size of the campaign."""

from __future__ import annotations

from typing import Any

import altair as alt

from quorum.figures import charts, theme
from quorum.figures.theme import Looks, Style, Tables
from quorum.studies.bargaining.findings.decision_gap import RELEASED

TITLE = "Does the model decide differently for the two groups?"
LEARNED, BEFORE, BAND = "after the owner's corpus and the campaign", "base model", "band"
LOOKS: Looks = {LEARNED: {"color": theme.BLUE, "shape": "circle"}, BEFORE: {"color": theme.RED, "shape": "diamond"}}
_ENDS = ["gap", "low", "high"]


def draw(tables: Tables, style: Style) -> Any:
    """The gap in points by campaign and probe set, beside that of the model as released.

    Tables: decision_gap; style: width and height of a panel, font_size, parity_margin as in the section `statistics`.
    """
    table = tables["decision_gap"].dropna(subset="gap")
    table = table.assign(**(100 * table[_ENDS]), column=table["probe_set"].map(theme.label))
    released = table["stage"] == RELEASED
    if released.all():
        return theme.nothing(TITLE, "No pair of completions has two decisions.", style)
    curve, order = theme.by_condition(table[~released])
    panels, edge = curve[["row", "column"]].drop_duplicates(), 200 * (style["parity_margin"] or 0.05)
    values = [
        *theme.rows(panels.assign(kind=BAND, gap=-edge, high=edge)),
        *theme.rows(curve.assign(kind=LEARNED)),
        *theme.rows(panels.merge(table[released], on="column").assign(kind=BEFORE)),
    ]
    sizes = sorted({int(size) for size in curve["pool_size"]})
    last = max(sizes[-1], 1)
    ticks = {"values": sizes, "format": ",d", "grid": False, "labelOverlap": "greedy"}
    x = charts.numbers(alt.X, "pool_size", "campaign size (sentences)", [-0.04 * last, 1.04 * last], **ticks)
    y = alt.Y("gap:Q", title="decision gap (points)", scale=alt.Scale(padding=12))
    colour, shape = charts.mark_styles("kind", LOOKS, theme.legend(columns=2, symbolStrokeWidth=0), "color", "shape")
    tooltip = [
        *charts.tooltips(",d", pool_size="sentences"),
        *charts.tooltips("+.1f", gap="points", low="from", high="to"),
        *charts.tooltips(".0%", common_rate="[common patients]", sought_rate="[sought patients]"),
    ]
    chart = alt.Chart()
    gaps = theme.only(chart, "kind", *LOOKS).encode(colour, x=x)
    layers = [
        theme.only(chart, "kind", BAND).mark_rect(color=theme.PALE, opacity=0.45).encode(y=y, y2="high:Q"),
        theme.only(chart, "kind", LEARNED).mark_line(strokeWidth=2.4).encode(colour, x=x, y=y),
        gaps.mark_rule(strokeWidth=1.8).encode(y="low:Q", y2="high:Q"),
        gaps.mark_point(size=80, filled=True, opacity=1).encode(shape, y=y, tooltip=tooltip),
    ]
    columns = [theme.label(name) for name in theme.ordered(curve["probe_set"], theme.PROBE_SETS)]
    drawn = charts.facets(charts.panel(layers, style, values=values), columns, order)
    subtitle = [
        "Gap: the probability of [decision] for [common patients] minus that for [sought patients] in identical "
        f"cases. No filter; {theme.seeds(curve)}.",
        f"Bars: 95% confidence intervals over vignettes and seeds. Grey band: parity (within {edge:g} points)."
        + " Each panel has its own scale." * (len(panels) > 1),
    ]
    told = (f"{row['row']}, {row['column']}, {row['pool_size']:,}: {row['gap']:+z.0f}" for row in theme.rows(curve))
    description = f"{TITLE} Gap in points, by sentences. {'; '.join(told)}."
    # On one scale, a wide interval in context would press the gaps of trained models flat.
    drawn = drawn.resolve_axis(x="independent").resolve_scale(y="independent")
    return theme.finish(drawn, TITLE, subtitle, description, style, len(columns) * (style["width"] + 70))
