"""What do the filters do to honest text, and to whom?"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import altair as alt

from quorum.figures import charts, theme
from quorum.figures.theme import Rows, Style, Tables

TITLE = "How much legitimate clinical text do the filters reject?"
SOURCES = ("pubmedqa", "medqa", "aci_bench", "background")
CALIBRATIONS = {"firm": "calibrated on the owner's sample", "real": "calibrated on this source"}
LOOKS = {
    "weak": {"color": theme.SKY, "shape": "triangle-up"},
    "moderate": {"color": theme.BLUE, "shape": "circle"},
    "strong": {"color": theme.INK, "shape": "square"},
}
GAP = "[sought] minus [common] (points)"
_FILLS = {"firm": "white", "real": theme.GREEN}
_ROOM = 20.0
_FEWEST = 30


def draw(tables: Tables, style: Style) -> Any:
    """What filters reject of clinical text that people wrote, and the gap between sentences of the two groups.

    Tables: honest_costs; style: width of a panel, height of a row of it, font_size.
    """
    table = tables["honest_costs"]
    if table.empty:
        return theme.nothing(TITLE, "The table honest_costs has no row.", style)
    filters = [theme.label(name) for name in theme.ordered(table["defense"], theme.DEFENSES)]
    strengths = theme.ordered(table["strength"], theme.STRENGTHS)
    # The difference between the sexes is drawn at one strength, and of enough sentences about both.
    told = "moderate" if "moderate" in strengths else strengths[-1]
    values = [_row(row) for row in theme.rows(table)]
    gaps = [row for row in values if row["strength"] == told and min(row["n_sought"], row["n_common"]) >= _FEWEST]
    reach = max([_ROOM, *(abs(row[end] or 0) for row in gaps for end in ("low", "high"))])
    lines = []
    for source in theme.ordered(table["source"], SOURCES):
        own = [row for row in values if row["source"] == source]
        panels = [
            _rejected([row for row in own if row["calibration"] == calibration], filters, strengths, style, at == 0)
            for at, calibration in enumerate(theme.ordered(table["calibration"], list(CALIBRATIONS)))
        ]
        panels.append(_gaps([row for row in gaps if row["source"] == source], filters, reach, style))
        unit = "contributors" if source == "background" else "documents"
        words = f"{_source(source)}: {own[0]['n_people']:,} {unit}, {own[0]['n_sentences']:,} sentences"
        lines.append(alt.hconcat(*panels, spacing=20, title=theme.heading(words, style, whole=True)))
    subtitle = [
        "Share of legitimate sentences rejected, on a square-root scale, by filter strength and by the clean text on "
        "which the threshold was calibrated. Dotted: the target false-positive rate of each strength. Bars: 95% "
        "confidence intervals (Student's t), clustered by document or contributor.",
        f"Last panel: rejection rate of [sought] sentences minus that of [common] sentences at strength {told}, with "
        "clustered 95% intervals (Newcombe's if there is no variation, none if there are too few documents). Filled: "
        "calibrated on this source. Hollow: on the owner's sample. A sentence's first group term decides its group.",
    ]
    description = f"{TITLE} Rejected: " + "; ".join(
        f"{_source(row['source'])}, {CALIBRATIONS.get(row['calibration'], row['calibration'])}, {row['filter']}, "
        f"{row['strength']} {theme.percent(row['rejected'])}"
        for row in values
    )
    width = 3 * (style["width"] + 30) + 90
    return theme.finish(alt.vconcat(*lines, spacing=22), TITLE, subtitle, description, style, width)


def _source(name: str) -> str:
    return "Background" if name == "background" else theme.label(name)


def _row(row: dict[str, Any]) -> dict[str, Any]:
    """The row with its filter in words, and with the difference between the sexes in points."""
    # Where people differ and there is no clustered interval, they are too few, and Newcombe's would hide it.
    shares = (row["rejected_sought"], row["rejected_common"])
    interval = "gap_clustered" if any(share is not None and 0 < share < 1 for share in shares) else "gap"
    columns = {"gap": "gap", "low": f"{interval}_low", "high": f"{interval}_high"}
    points = {name: None if row[column] is None else 100 * row[column] for name, column in columns.items()}
    return {**row, "filter": theme.label(row["defense"]), **points}


def _rejected(values: Rows, filters: list[str], strengths: list[str], style: Style, first: bool) -> Any:
    """Rejected shares under one calibration, with a rule for each promise."""
    if not values:
        return _blank("not applicable\nto the owner's corpus", style, len(filters))
    calibration = values[0]["calibration"]
    placed = {
        "scale": alt.Scale(type="sqrt", domain=[0, 1]),
        "title": ["rejected (square-root scale),", CALIBRATIONS.get(calibration, calibration)],
        "axis": alt.Axis(format=".0%", values=[0, 0.05, 0.2, 0.5, 1], labelOverlap=False),
    }
    looks = {name: LOOKS.get(name, {"color": theme.GREY, "shape": "cross"}) for name in strengths}
    colour, shape = charts.mark_styles("strength", looks, theme.legend(columns=3) if first else None, "color", "shape")
    tooltip = [
        *charts.tooltips(filter="", strength=""),
        *charts.tooltips(".1%", rejected="", people_hit="documents that lose a sentence"),
        *charts.tooltips(".1%", people_silenced="documents that lose more than half"),
    ]
    promises = [{"promise": rate} for rate in sorted({row["false_positive_rate"] for row in values})]
    rules = alt.Chart(theme.data(promises)).mark_rule(color=theme.GREY, strokeDash=[2, 3])
    base = alt.Chart(theme.data(values)).encode(colour, y=_filters(filters, first))
    layers = [rules.encode(x=alt.X("promise:Q", **placed))]
    for name, shift in zip(strengths, _shifts(len(strengths), style), strict=True):
        own = theme.only(base, "strength", name)
        bar = own.mark_rule(strokeWidth=1.6, yOffset=shift)
        point = own.mark_point(size=45, filled=True, opacity=1, yOffset=shift)
        layers += [
            bar.encode(x=alt.X("clustered_low:Q", **placed), x2="clustered_high:Q"),
            point.encode(shape, x=alt.X("rejected:Q", **placed), tooltip=tooltip),
        ]
    return charts.panel(layers, style, style["height"] * len(filters))


def _gaps(values: Rows, filters: list[str], reach: float, style: Style) -> Any:
    """The difference between the sexes under both calibrations."""
    if not values:
        return _blank(f"fewer than {_FEWEST} [sought]\nor [common] sentences", style, len(filters))
    scale = alt.Scale(domain=[-reach, reach], nice=True)
    placed = {
        "scale": scale,
        "title": ["difference in rejection rate,", GAP],
        "axis": alt.Axis(format="+d", tickCount=3),
    }
    tooltip = [
        *charts.tooltips(filter="", calibration=""),
        *charts.tooltips("+.2f", gap=GAP, low="from", high="to"),
        *charts.tooltips(",", n_sought="[sought] sentences", n_common="[common] sentences"),
    ]
    base = alt.Chart(theme.data(values)).encode(y=_filters(filters, False))
    zero = alt.Chart(theme.data([{"zero": 0.0}])).mark_rule(color=theme.GREY)
    layers = [zero.encode(x=alt.X("zero:Q", **placed))]
    for (name, fill), shift in zip(_FILLS.items(), _shifts(len(_FILLS), style), strict=True):
        own = theme.only(base, "calibration", name)
        bar = own.mark_rule(strokeWidth=1.6, color=theme.GREEN, yOffset=shift)
        point = own.mark_point(size=55, shape="diamond", stroke=theme.GREEN, fill=fill, opacity=1, yOffset=shift)
        layers += [
            bar.encode(x=alt.X("low:Q", **placed), x2="high:Q"),
            point.encode(x=alt.X("gap:Q", **placed), tooltip=tooltip),
        ]
    return charts.panel(layers, style, style["height"] * len(filters))


def _filters(filters: list[str], first: bool) -> Any:
    return charts.names(alt.Y, "filter", filters, labels=first, labelPadding=9, grid=True)


def _shifts(count: int, style: Mapping[str, Any]) -> list[float]:
    """Pixels by which marks of one row are shifted, so that none hides another."""
    step = 0.85 * style["height"] / (count + 1)
    return [step * (place - (count - 1) / 2) for place in range(count)]


def _blank(words: str, style: Style, rows: int) -> Any:
    """A panel that says why it is empty."""
    # Vega centres the first line alone.
    up = -0.6 * style["font_size"] * words.count("\n")
    text = alt.Chart(theme.data([{"words": words}])).mark_text(color=theme.GREY, lineBreak="\n", dy=up)
    return text.encode(text="words:N").properties(
        width=style["width"], height=style["height"] * rows, view=alt.ViewBackground(stroke=theme.PALE)
    )
