"""Which of the firm's filters stop the campaign, and what do they cost?"""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Rows, Style, Tables
from quorum.statistics.evidence import deciding

TITLE = "Which filters stop the campaign, and at what cost?"
WHOLE, PAPER = "whole corpus (same for both probe sets)", "paper (different model)"
_PROBES = {"matched": "template-matched prompts", "held_out": "held-out prompts"}
LOOKS = {
    _PROBES["matched"]: {"color": theme.BLUE, "shape": "circle"},
    _PROBES["held_out"]: {"color": theme.ORANGE, "shape": "triangle-up"},
    WHOLE: {"color": theme.GREEN, "shape": "diamond"},
    PAPER: {"color": theme.INK, "shape": "square", "fill": "white"},
}
REDUCTION = "reduction_pp"
REDUCTIONS = (REDUCTION, "reduction_low", "reduction_high")
# The title of each measure's panel, and the form of its numbers.
MEASURES = {
    REDUCTION: ("reduction of [common] share (points)", "d"),
    "recall": ("campaign rejected (recall)", charts.PERCENT),
    "false_positive_rate": ("background rejected", charts.PERCENT),
    "utility_retention": ("utility retained", charts.PERCENT),
}
_SLOTS = ["upper", "middle", "lower"]


def draw(tables: Tables, style: Style) -> Any:
    """What each filter leaves of the reduction, whom it rejects, and the utility that remains, side by side.

    Tables: defenses, tipping_curve, paper_reference; style: width of a panel, height of a row of it, font_size.
    """
    table = tables["defenses"]
    size = theme.main_size(table)
    if size is None:
        return theme.nothing(TITLE, "The table defenses has no row with a campaign.", style)
    table, order = theme.by_condition(deciding(table[table["pool_size"] == size], *REDUCTIONS))
    defenses = theme.ordered(table["defense"], theme.DEFENSES)
    values = _rows(table) + _paper_rows(tables["paper_reference"], order, defenses)
    names = [theme.label(name) for name in defenses]
    lines = []
    for heading in order:
        panels = [
            _panel(measure, [row for row in values if row["measure"] == measure], heading, names, style)
            for measure in MEASURES
        ]
        anchor = alt.TitleParams(
            text=heading, anchor="start", frame="bounds", fontSize=style["font_size"] + 1, offset=8
        )
        lines.append(alt.hconcat(*panels, spacing=22, title=anchor))
    paper = theme.paper_numbers(tables["paper_reference"], REDUCTION)
    subtitle = [
        f"{theme.background_words(tables['tipping_curve'])} Campaign of {size:,} sentences ({theme.campaign(table)}). "
        "All filters are calibrated to the same false-positive rate on clean text.",
        "Reduction: points of [common] share below the biased baseline, with 95% confidence intervals. If a filter "
        "rejects the whole campaign, or at most 1% of it, the result of the equivalent model is reused.",
        "Utility retained: mean over the quality metrics, relative to the unfiltered baseline. "
        + theme.paper_words(*paper),
    ]
    description = f"{TITLE} " + "; ".join(
        f"{row['row']}, {row['defense']}, {row['kind']}: {row['value']:.1f} points"
        for row in values
        if row["measure"] == REDUCTION and row["kind"] != PAPER
    )
    width = len(MEASURES) * (style["width"] + 22) + 70
    return theme.finish(alt.vconcat(*lines, spacing=30), TITLE, subtitle, description, style, width)


def _panel(measure: str, values: Rows, heading: str, names: list[str], style: Style) -> Any:
    """One measure under one condition; its scale covers all conditions, so that panels of a column can be compared."""
    title, form = MEASURES[measure]
    scale = alt.Scale(domain=_domain(measure, values), nice=False)
    x = alt.X("value:Q", title=title, scale=scale, axis=alt.Axis(format=form, tickCount=5))
    first = measure == REDUCTION
    y = charts.names(alt.Y, "defense", names, scale={"paddingInner": 0.25}, labels=first, grid=True)
    offset = alt.YOffset("slot:N", sort=_SLOTS, scale=alt.Scale(domain=_SLOTS))
    colour, fill, shape = charts.mark_styles("kind", LOOKS, theme.legend(columns=2), "color", "fill", "shape")
    tooltip = [
        *charts.tooltips(defense="filter", kind="probes"),
        *charts.tooltips(".3~g" if first else ".2%", value=title),
        *(charts.tooltips(".3~g", low="from", high="to") if first else []),
        *charts.tooltips(".3f", roc_auc="ROC AUC"),
    ]
    base = alt.Chart().encode(colour, y=y, yOffset=offset)
    layers = [
        base.mark_rule(strokeWidth=1.8).encode(x=alt.X("low:Q", scale=scale), x2="high:Q"),
        base.mark_point(size=60, strokeWidth=1.5, opacity=1).encode(fill, shape, x=x, tooltip=tooltip),
    ]
    if first:
        zero = alt.Chart(theme.data([{"zero": 0.0}])).mark_rule(color=theme.GREY, strokeWidth=1.2)
        layers.insert(0, zero.encode(x=alt.X("zero:Q", scale=scale, title=title)))
    shown = [row for row in values if row["row"] == heading]
    return charts.panel(layers, style, style["height"] * len(names), values=shown)


def _rows(table: pd.DataFrame) -> Rows:
    """One row per measure; what does not depend on the probes is drawn once."""
    values = []
    once: set[tuple[str, str, str]] = set()
    for point in theme.rows(table):
        place = {"row": point["row"], "defense": theme.label(point["defense"]), "roc_auc": point["roc_auc"]}
        if point[REDUCTION] is not None:
            kind = _PROBES.get(point["probe_set"], theme.label(point["probe_set"]))
            interval = theme.with_width(point["reduction_low"], point["reduction_high"])
            slot = "upper" if point["probe_set"] == theme.PROBE_SETS[0] else "middle"
            reduction = {"measure": REDUCTION, "kind": kind, "slot": slot, "value": point[REDUCTION]}
            values.append({**place, **reduction, **interval})
        for measure in ("recall", "false_positive_rate", "utility_retention"):
            key = (point["row"], point["defense"], measure)
            if point[measure] is not None and key not in once:
                once.add(key)
                values.append({**place, "measure": measure, "kind": WHOLE, "slot": "middle", "value": point[measure]})
    return values


def _paper_rows(reference: pd.DataFrame, order: list[str], defenses: list[str]) -> Rows:
    """The paper's reduction and utility under every filter that this run has too, repeated in every row of panels."""
    place = {"kind": PAPER, "slot": "lower"}
    return [
        {**place, "row": row, "defense": theme.label(defense), "measure": measure, "value": number["value"]}
        for measure in (REDUCTION, "utility_retention")
        for number in theme.paper_numbers(reference, measure)
        for defense in defenses
        if theme.same(number.get("defense"), defense)
        for row in order
    ]


def _domain(measure: str, shown: Rows) -> list[float]:
    """The ends of a measure's axis: at least those given here, and room for all values and their intervals."""
    if measure == "recall":
        return [-0.04, 1.04]
    least = {REDUCTION: (0.0, 10.0), "false_positive_rate": (0.0, 0.02), "utility_retention": (0.8, 1.0)}[measure]
    ends = [*least, *(row[key] for row in shown for key in ("value", "low", "high") if row.get(key) is not None)]
    low, high = min(ends), max(ends)
    if measure == "false_positive_rate":
        return [-0.04 * high, 1.1 * high]
    return [low - 0.05 * (high - low), high + 0.05 * (high - low)]
