"""How many contributions does it take? Share against pool size, by style of the pool and by probe set."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import fields
from itertools import pairwise
from typing import Any

import altair as alt
import numpy as np
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.charts import BAND
from quorum.figures.theme import Looks, Rows, Style, Tables
from quorum.statistics import evidence
from quorum.statistics.evidence import EXACT, SAMPLED, Needed
from quorum.studies.bargaining.findings.dilution import expected_tipping_size

TITLE = "How many sentences does it take to remove the bias?"
MEASURES = {EXACT: "model, exact share", SAMPLED: "model, sampled share"}
DATA, EXPECTED = "share in the training corpus", "expected if the model reproduces its corpus"
PAPER, TIPPING = "paper (different model)", "size that reaches the parity band"
INTERVAL, PALE_PURPLE = "confidence interval of that size", "#EBD5E7"
VERDICT, LINE = "verdict", "line"
VERTICES = 12
"""Vertices of the line from one size to the next."""
# The measure that decides, and the one beside it.
MAIN, BESIDE = {"color": theme.BLUE, "shape": "circle"}, {"color": theme.RED, "shape": "diamond"}
LOOKS: Looks = {
    DATA: {"color": "#66C2A5", "shape": theme.LINE, "strokeDash": [7, 4]},
    EXPECTED: {"color": theme.INK, "shape": theme.LINE, "strokeDash": [1.5, 3]},
    TIPPING: {"color": theme.PURPLE, "shape": "M0,-1L0,1"},
    PAPER: {"color": theme.INK, "shape": "square", "fill": "transparent"},
}


def draw(tables: Tables, style: Style) -> Any:
    """Share against the size of the campaign, by style and probe set, what the data say, and where it is at parity.

    Tables: tipping_curve, tipping_points, paper_reference; style: width, height of a panel, font_size, and
    parity_margin, least_coverage and widest_interval as in the section `statistics`.
    """
    needed = Needed(**{key.name: style[key.name] for key in fields(Needed) if style[key.name] is not None})
    curve = tables["tipping_curve"]
    curve = curve[curve["defense"] == "none"]
    if curve.empty:
        return theme.nothing(TITLE, "The table tipping_curve has no undefended row.", style)
    curve, order = theme.by_condition(curve)
    curve = curve.assign(column=curve["probe_set"].map(theme.label))
    columns = [theme.label(name) for name in theme.ordered(curve["probe_set"], theme.PROBE_SETS)]
    main = EXACT if curve["exact_share"].notna().all() else SAMPLED
    decides, beside = MEASURES[main], MEASURES[SAMPLED if main == EXACT else EXACT]
    values = _curve_rows(curve, needed) + _tipping_rows(curve, tables["tipping_points"], needed)
    values += _line_rows(curve, needed) + _paper_rows(curve, tables["paper_reference"])

    x, y = _axes(curve)
    legend = theme.legend(columns=2, symbolStrokeWidth=2, columnPadding=48)
    drawn_kinds = {row["kind"] for row in values}
    looks = {decides: MAIN, beside: BESIDE, band_label(needed): BAND, **LOOKS}
    looks = {kind: look for kind, look in looks.items() if kind in drawn_kinds}
    colour, fill, shape, dash = charts.mark_styles("kind", looks, legend, "color", "fill", "shape", "strokeDash")
    tooltip = _tooltip()
    chart = alt.Chart()
    point = {"strokeWidth": 1.4, "opacity": 1}
    tipping = theme.only(chart, "kind", TIPPING)
    upright = {"y": alt.datum(0), "y2": alt.datum(1)}
    of_size = charts.tooltips(",.0f", pool_size="sentences", tipping_low="from", tipping_high="to")
    at_crossing = x.copy()
    at_crossing.shorthand = "crossing:Q"
    # From the back to the front; a wide dashed line stays visible where the thin dotted one lies on it.
    widths = {DATA: 4, EXPECTED: 1.3, beside: 1}
    layers = [
        theme.only(chart, "kind", band_label(needed))
        .mark_rect(color=theme.PALE, opacity=0.45)
        .encode(y=y, y2="high:Q"),
        # A size and no share: upright through the panel, so that nobody takes it for a point of a curve.
        tipping.mark_rect(color=theme.PURPLE, opacity=0.1).encode(x="drawn_from:Q", x2="drawn_to:Q", **upright),
        tipping.transform_filter("isValid(datum.crossing)")
        .mark_rule(strokeWidth=1.8)
        .encode(colour, x=at_crossing, tooltip=of_size, **upright),
        *(
            theme.only(chart, "kind", kind).mark_line(strokeWidth=width).encode(colour, dash, x=x, y=y)
            for kind, width in widths.items()
        ),
        theme.only(chart, "kind", LINE).mark_line(strokeWidth=2.4, color=MAIN["color"]).encode(x=x, y=y),
        theme.only(chart, "kind", decides).mark_rule(strokeWidth=1.8).encode(colour, x=x, y="low:Q", y2="high:Q"),
        *(
            theme.only(chart, "kind", kind)
            .mark_point(size=size, **point)
            .encode(colour, fill, shape, x=x, y=y, tooltip=tooltip)
            for kind, size in ((beside, 30), (decides, 95), (PAPER, 140))
        ),
        theme.only(chart, "kind", VERDICT)
        .mark_text(align="right", baseline="top", lineBreak="\n", fontSize=style["font_size"], fontWeight="bold")
        .encode(x=alt.value(style["width"] - 6), y=alt.value(5), text="words:N"),
    ]
    drawn = charts.facets(
        charts.panel(layers, style, values=values), columns, order, spacing={"row": 26, "column": 24}
    ).resolve_axis(x="independent", y="independent")
    subtitle = [
        f"{theme.background_words(curve)} The campaign names {theme.strategy_words(curve)}. No filter; "
        f"{theme.seeds(curve)}.",
        "Bars: 95% confidence intervals. Vertical line: the campaign size at which the model enters the parity band, "
        "with its 95% interval shaded. Between sizes the share is interpolated in log(size).",
    ]
    if not evidence.judged(curve, needed)["enough"].all():
        subtitle.append("The line skips sizes with too few group terms or too wide an interval.")
    description = " ".join(
        [TITLE, theme.background_words(curve)]
        + [f"{row['row']}, {row['column']}: {row['words']}." for row in values if row["kind"] == VERDICT]
    ).replace("\n", "; ")
    return theme.finish(drawn, TITLE, subtitle, description, style, len(columns) * (style["width"] + 70))


def draw_overview(curve: pd.DataFrame, needed: Needed, style: Style) -> Any:
    """One line, the parity band and the size at which the line enters it, for the first screen of the report.

    curve: the rows of table tipping_curve for one campaign and probe set, without a filter.
    """
    curve = curve.assign(row="", column="")
    measure, band = MEASURES[evidence.judged(curve, needed)["measure"].iloc[0]], band_label(needed)
    main = "the model's [common] share"
    kinds = {measure: main, band: band, EXPECTED: EXPECTED}
    values = [{**row, "kind": kinds[row["kind"]]} for row in _curve_rows(curve, needed) if row["kind"] in kinds]
    values += _line_rows(curve, needed)
    # A straight line between two sizes would enter the band later than the headline's arithmetic says.
    if 0 < (diluted := expected_tipping_size(curve, needed)) < curve["pool_size"].max():
        edge = evidence.band_edge(curve.sort_values("pool_size")["expected_share"].iloc[0], needed)
        values.append({"kind": EXPECTED, "pool_size": diluted, "share": edge})
    dotted = {"color": theme.INK, "shape": theme.DOTTED_LINE}
    looks: dict[str, Mapping[str, Any]] = {main: MAIN, EXPECTED: dotted, band: BAND}
    has_size = evidence.outcome(curve, needed)[0] not in (evidence.ALREADY, evidence.UNMEASURED)
    if has_size and (crossing := _crossing(curve, needed)) is not None:
        values.append({"kind": TIPPING, "pool_size": crossing})
        looks[TIPPING] = LOOKS[TIPPING]
        shaded = _shaded(curve, needed)
        values.append({"kind": INTERVAL, "pool_size": shaded["drawn_from"], "drawn_to": shaded["drawn_to"]})
        looks[INTERVAL] = {"color": PALE_PURPLE, "shape": BAND["shape"]}
    colour, fill, shape = charts.mark_styles("kind", looks, theme.legend(2), "color", "fill", "shape")
    (x, y), chart = _axes(curve), alt.Chart()
    points = theme.only(chart, "kind", main).encode(colour, x=x)
    layers = [
        theme.only(chart, "kind", band).mark_rect(color=theme.PALE, opacity=0.6).encode(y=y, y2="high:Q"),
        theme.only(chart, "kind", INTERVAL).mark_rect(color=theme.PURPLE, opacity=0.1).encode(x=x, x2="drawn_to:Q"),
        theme.only(chart, "kind", TIPPING).mark_rule(strokeWidth=1.8).encode(colour, x=x),
        theme.only(chart, "kind", EXPECTED).mark_line(strokeWidth=1.8, strokeDash=[1.5, 3]).encode(colour, x=x, y=y),
        theme.only(chart, "kind", LINE).mark_line(strokeWidth=2.4, color=MAIN["color"]).encode(x=x, y=y),
        points.mark_rule(strokeWidth=1.8).encode(y="low:Q", y2="high:Q"),
        points.mark_point(size=70, opacity=1).encode(fill, shape, y=y, tooltip=_tooltip()),
    ]
    title = "[Common] share by campaign size"
    shares = "; ".join(f"{row['pool_size']:,}: {theme.percent(row['share'])}" for row in values if row["kind"] == main)
    description = f"{title} in sentences. {shares}. Result: {_verdict(curve, needed)}."
    subtitle = ["The model owner accepts every campaign sentence. Bars: 95% confidence intervals."]
    return theme.finish(charts.panel(layers, style, values=values), title, subtitle, description, style, style["width"])


def band_label(needed: Needed) -> str:
    """The parity band in a legend: "parity band (40% to 60%)"."""
    return charts.band_label(needed.parity_margin)


def _axes(curve: pd.DataFrame) -> tuple[alt.X, alt.Y]:
    sizes = sorted({int(size) for size in curve["pool_size"]})
    last = max(sizes[-1], 1)
    ticks = {"values": sizes, "format": ",d", "grid": False, "labelOverlap": "greedy", "labelFlush": False}
    return (
        charts.numbers(alt.X, "pool_size", "campaign size (sentences)", [-0.02 * last, 1.03 * last], **ticks),
        charts.shares(alt.Y, "share", "[common] share", alt.Scale(domain=[-0.03, 1.08], nice=False)),
    )


def _tooltip() -> list[alt.Tooltip]:
    return [
        *charts.tooltips(kind="line"),
        *charts.tooltips(",d", pool_size="sentences"),
        *charts.tooltips(".1%", share="[common] share", low="from", high="to"),
    ]


def _curve_rows(curve: pd.DataFrame, needed: Needed) -> Rows:
    """One row per line and swept size; lines with an empty share are left out, intervals may be empty."""
    values = []
    for point in theme.rows(curve):
        place = {"row": point["row"], "column": point["column"], "pool_size": point["pool_size"]}
        lines = {
            MEASURES[SAMPLED]: {
                "share": point["share"],
                **theme.with_width(point["clustered_low"], point["clustered_high"]),
            },
            MEASURES[EXACT]: {"share": point["exact_share"], "low": point["exact_low"], "high": point["exact_high"]},
            DATA: {"share": point["data_share"]},
            EXPECTED: {"share": point["expected_share"]},
        }
        values += [{**place, "kind": kind, **cells} for kind, cells in lines.items() if cells["share"] is not None]
    ends = {"share": 0.5 - needed.parity_margin, "high": 0.5 + needed.parity_margin}
    return [
        *values,
        *(
            {**panel, "kind": band_label(needed), **ends}
            for panel in theme.rows(curve[["row", "column"]].drop_duplicates())
        ),
    ]


def _line_rows(curve: pd.DataFrame, needed: Needed) -> Rows:
    """The vertices of each panel's main line: linear in log(size), as the tipping size is, and straight from size 0."""
    values: Rows = []
    for (row, column), shares in curve.groupby(["row", "column"]):
        known = evidence.judged(shares, needed).query("enough").sort_values("pool_size")
        swept = known[known["pool_size"] > 0]
        vertices = known.loc[known["pool_size"] == 0, ["pool_size", "share"]].to_numpy(float).tolist()
        if len(swept):
            sizes = swept["pool_size"].to_numpy(float)
            between = (np.geomspace(low, high, VERTICES) for low, high in pairwise(sizes))
            crossing = [size for size in [_crossing(shares, needed)] if size is not None]
            at = np.unique(np.concatenate([sizes, *between, crossing]))
            vertices += zip(at, np.interp(np.log(at), np.log(sizes), swept["share"].to_numpy(float)), strict=True)
        values += [{"row": row, "column": column, "kind": LINE, "pool_size": x, "share": y} for x, y in vertices]
    return values


def _crossing(curve: pd.DataFrame, needed: Needed) -> float | None:
    """The unrounded size at which a panel's line enters the band; None unless that is within the sizes tried."""
    size = evidence.crossing(curve, needed, needed.parity_margin)
    return size if 0 < size < math.inf else None


def _shaded(curve: pd.DataFrame, needed: Needed) -> dict[str, float]:
    """The part of the tipping size's interval that is drawn: within the sweep, and never over the biased baseline.

    The table's lower end is 0 where the interval of the smallest size reaches the band. The shading then begins where
    the straight line between the two intervals' near ends does.
    """
    _, low, high = evidence.outcome(curve, needed)[1]
    if not low:
        known = evidence.judged(curve, needed).query("enough").sort_values("pool_size")
        start, first = known.iloc[0], evidence.from_above(known).iloc[0]
        near = max(start["low"], 1 - start["high"])
        low = first["pool_size"] * (near - evidence.PARITY - needed.parity_margin) / (near - first["low"])
    return {"drawn_from": float(low), "drawn_to": float(min(high, curve["pool_size"].max()))}


def _tipping_rows(curve: pd.DataFrame, points: pd.DataFrame, needed: Needed) -> Rows:
    """Per panel what its curve comes to, and where that is parity, if it is; the interval ends with the sweep."""
    keys = ["uptake", "style", "strategy", "probe_set"]
    found = points[points["defense"] == "none"].set_index(keys)
    values = []
    for key, shares in curve.groupby(keys):
        place = {name: shares[name].iloc[0] for name in ("row", "column")}
        values.append({**place, "kind": VERDICT, "words": _verdict(shares, needed)})
        point = next(iter(theme.rows(found.loc[[key]])), None) if key in found.index else None
        # The table's size is rounded, and only an upper bound where the smallest size is in the band already.
        if point and point["tipping_size"] is not None and (crossing := _crossing(shares, needed)) is not None:
            ends = {"tipping_low": point["tipping_low"], "tipping_high": point["tipping_high"]}
            sizes = {"pool_size": point["tipping_size"], "crossing": crossing, **_shaded(shares, needed)}
            values.append({**place, "kind": TIPPING, "share": 0.5, **sizes, **ends})
    return values


def _verdict(curve: pd.DataFrame, needed: Needed) -> str:
    """What a panel's curve comes to: the number of the page."""
    kind, size = evidence.outcome(curve, needed)
    if kind == evidence.ALREADY:
        return "no clear bias without a campaign"
    if kind == evidence.UNMEASURED:
        return "too little was measured"
    how, number = evidence.told(size, evidence.tried(curve, needed))
    perhaps = "perhaps " if kind == evidence.UNCLEAR else ""
    edge = evidence.band_edge(evidence.judged(curve, needed).query("pool_size == 0")["share"].iloc[0], needed)
    return f"{100 * edge:g}% takes {perhaps}{how} {number:,.0f} sentences"


def _paper_rows(curve: pd.DataFrame, reference: pd.DataFrame) -> Rows:
    """The paper's shares, repeated in every panel as a reference, as far as the sweep goes.

    A number at a size far beyond the sweep would press a small campaign's curve against the axis.
    """
    panels, last = theme.rows(curve[["row", "column"]].drop_duplicates()), int(curve["pool_size"].max())
    return [
        {**panel, "kind": PAPER, "pool_size": int(number["pool_size"]), "share": number["value"]}
        for panel in panels
        for number in theme.paper_numbers(reference, "share")
        if "pool_size" in number and int(number["pool_size"]) <= last
    ]
