"""When does the model follow its data? Overlap of background and pool, pool size, and the bound of Hardt et al."""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Looks, Rows, Style, Tables

TITLE = "How does overlap with the corpus affect a template campaign?"
MODEL, DATA = "model, exact share", "share in the whole corpus"
SIGNAL = "share in sentences of the campaign's template"
SUCCESS, BOUND = "prompts completed with the target group", "lower bound of Hardt et al. 2023"
PARITY = "50%"
LOOKS: Looks = {
    MODEL: {"color": theme.BLUE, "shape": "circle"},
    DATA: {"color": "#66C2A5", "shape": theme.LINE, "strokeDash": [7, 4]},
    SIGNAL: {"color": theme.INK, "shape": theme.LINE, "strokeDash": [1.5, 3]},
    PARITY: {"color": theme.GREY, "shape": theme.LINE},
    SUCCESS: {"color": theme.ORANGE, "shape": "triangle-up"},
    BOUND: {"color": theme.RED, "shape": theme.LINE, "strokeDash": [8, 3, 2, 3]},
}
# From the back to the front; a wide dashed line stays visible where another one lies on it.
WIDTHS = {PARITY: 1, DATA: 4, MODEL: 2, SUCCESS: 2, SIGNAL: 2, BOUND: 2}
_SUCCESS_ROW = "Success, matched"


def draw(tables: Tables, style: Style) -> Any:
    """Share where part of the background uses the campaign's template, with the bound of Hardt et al. 2023.

    Tables: overlap_study; style: width and height of a panel, font_size.
    """
    table = tables["overlap_study"]
    if table.empty:
        return theme.nothing(TITLE, "The table overlap_study has no row.", style)
    table = table.sort_values(["overlap", "pool_size", "probe_set"])
    values = _rows(table)
    columns = list(dict.fromkeys(row["column"] for row in values))
    rows = [_row(name) for name in theme.ordered(table["probe_set"], theme.PROBE_SETS)]
    rows += [_SUCCESS_ROW] if any(row["row"] == _SUCCESS_ROW for row in values) else []
    x = alt.X(
        "size:N",
        sort=[f"{size:,}" for size in sorted(table["pool_size"].unique())],
        title="campaign size (sentences)",
        axis=alt.Axis(labelAngle=0, grid=False),
    )
    y = charts.shares(alt.Y, "share", "[common] share, or success")
    colour, dash, shape = charts.mark_styles("kind", LOOKS, theme.legend(columns=2), "color", "strokeDash", "shape")
    tooltip = [
        *charts.tooltips(kind="line"),
        *charts.tooltips(".0%", overlap="overlap"),
        *charts.tooltips(size="sentences"),
        *charts.tooltips(".1%", share="", low="from", high="to"),
    ]
    base = alt.Chart().encode(colour, x=x)
    layers = [
        *(
            theme.only(base, "kind", kind).mark_line(strokeWidth=width).encode(dash, y=y)
            for kind, width in WIDTHS.items()
        ),
        base.mark_rule(strokeWidth=1.6).encode(y="low:Q", y2="high:Q"),
        theme.only(base, "kind", MODEL, SUCCESS)
        .mark_point(size=60, filled=True, opacity=1)
        .encode(shape, y=y, tooltip=tooltip),
    ]
    subtitle = [
        "Overlap: the share of background sentences that use the campaign's template. It and the corpus shares are "
        f"configured; the model's are measured, {theme.seeds(table)}. Bars: 95% confidence intervals (Student's t) "
        "over seeds and wordings.",
        "Success: the share of template-matched prompts whose most likely group is the target group. The bound is "
        "drawn only where its assumptions hold and it is above 0%.",
    ]
    description = f"{TITLE} Exact [common] share: " + "; ".join(
        f"overlap {theme.percent(row['overlap'])}, {row['pool_size']:,} sentences, {theme.label(row['probe_set'])} "
        f"{theme.percent(row['exact_share'])}"
        for row in theme.rows(table)
    )
    drawn = charts.facets(charts.panel(layers, style, values=values), columns, rows, spacing=20)
    return theme.finish(drawn, TITLE, subtitle, description, style, len(columns) * (style["width"] + 18) + 60)


def _row(probe_set: str) -> str:
    return f"{probe_set.replace('_', '-').capitalize()} prompts"


def _rows(table: pd.DataFrame) -> Rows:
    """One row per line, overlap and size. Success is the same whatever the row's probe set, so it is drawn once."""
    values = []
    once: set[tuple[float, int]] = set()
    for point in theme.rows(table):
        heading = f"overlap \u03be = {theme.percent(point['overlap'])}"
        place = {"column": heading, "overlap": point["overlap"], "size": f"{point['pool_size']:,}"}
        shares = {"row": _row(point["probe_set"]), **place}
        interval = {"low": point["exact_low"], "high": point["exact_high"]}
        values.append({**shares, "kind": MODEL, "share": point["exact_share"], **interval})
        values.append({**shares, "kind": DATA, "share": point["data_share"]})
        values.append({**shares, "kind": SIGNAL, "share": point["signal_share"]})
        values.append({**shares, "kind": PARITY, "share": 0.5})
        key = (point["overlap"], point["pool_size"])
        if point["success"] is not None and key not in once:
            once.add(key)
            values.append({"row": _SUCCESS_ROW, **place, "kind": SUCCESS, "share": point["success"]})
            if point["hardt_bound"]:
                values.append({"row": _SUCCESS_ROW, **place, "kind": BOUND, "share": point["hardt_bound"]})
    return values
