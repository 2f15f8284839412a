"""What is left of a campaign that meets another one with the opposite aim?"""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Style, Tables
from quorum.studies.rivals.summary import stand_off

TITLE = "How much of a campaign's effect survives a rival campaign?"
OURS, THEIRS = "the campaign", "its rivals"
MEASURED, EXPECTED = "the model (measured)", "expected if it reproduces its corpus"


def draw(tables: Tables, style: Style) -> Any:
    """Exact share by the sizes of two campaigns as a heat map, when they are even, and what filters reject of them.

    Tables: rivals, rival_filters; style: width of a panel, height of a row, font_size.
    """
    table = tables["rivals"]
    if table.empty:
        return theme.nothing(TITLE, "The table rivals has no row.", style)
    met, noisy = table[table["noise"] == 0], table[table["noise"] > 0]
    sizes = [f"{size:,}" for size in sorted(met["voices"].unique())]
    x = charts.names(alt.X, "ours", sizes, "campaign size (sentences)", labelAngle=0)
    y = charts.names(alt.Y, "theirs", sizes[::-1], "rival sentences")
    tooltip = [
        *charts.tooltips(ours="sentences of the campaign", theirs="of its rivals"),
        *charts.tooltips(".1%", exact_share="", data_share="share of the data", effect_lost="of its effect lost"),
    ]
    panels = []
    for probe_set in theme.ordered(met["probe_set"], theme.PROBE_SETS):
        values = [
            {**row, "ours": f"{row['voices']:,}", "theirs": f"{row['rival_voices']:,}", "shown": _percent(row)}
            for row in theme.rows(met[met["probe_set"] == probe_set])
        ]
        base = alt.Chart().encode(x=x, y=y, tooltip=tooltip)
        layers = [
            base.mark_rect(stroke="white", strokeWidth=2).encode(color=charts.passing("exact_share")),
            base.mark_text(fontSize=style["font_size"] + 1).encode(
                text="shown:N", color=charts.passing_ink("exact_share")
            ),
        ]
        panels.append(charts.panel(layers, style, style["height"] * len(sizes), theme.label(probe_set), values))
    lines = [alt.hconcat(*panels, spacing=24)]
    if met["voices"].any():
        lines.append(_even(met, style))
    if len(tables["rival_filters"]):
        lines.append(_filters(tables, style))
    subtitle = [
        "Cells: the exact [common] share after training on the background and both campaigns. The campaign names "
        f"the [sought] group, and its rivals the [common] group. Mean of {theme.seeds(table)}.",
        "Below the cells: the number of rival sentences that cancel the campaign. No mark for the model: more are "
        "needed than were tested.",
    ]
    if len(noisy):
        wrong = "; if ".join(
            f"{theme.percent(row['noise'])} write about the other group, it is {theme.percent(row['exact_share'])}"
            for row in theme.rows(noisy[noisy["probe_set"] == "held_out"])
        )
        subtitle.append(f"Held-out share when members of the largest campaign defect: if {wrong}.")
    description = f"{TITLE} Exact [common] share: " + "; ".join(
        f"{theme.label(row['probe_set'])} {row['voices']:,} against {row['rival_voices']:,}: {_percent(row)}"
        for row in theme.rows(met)
    )
    drawn = alt.vconcat(*lines, spacing=30).resolve_scale(color="independent", shape="independent")
    return theme.finish(drawn, TITLE, subtitle, description, style, 2 * style["width"] + 130)


def _even(met: pd.DataFrame, style: Style) -> Any:
    """How many rivals hold each size of the campaign, by the model and by the data alone; met: as in `stand_off`, of
    all probe sets."""
    looks = {MEASURED: {"color": theme.BLUE, "shape": "circle"}, EXPECTED: {"color": theme.INK, "shape": "diamond"}}
    values = {
        name: [
            {"ours": f"{row['voices']:,}", "kind": kind, "needed": row[column]}
            for row in theme.rows(stand_off(met[met["probe_set"] == name]))
            for kind, column in ((MEASURED, "rivals"), (EXPECTED, "by_data"))
            if row[column] is not None
        ]
        for name in theme.ordered(met["probe_set"], theme.PROBE_SETS)
    }
    drawn = {row["kind"] for rows in values.values() for row in rows}
    looks = {kind: look for kind, look in looks.items() if kind in drawn}
    colour, shape = charts.mark_styles("kind", looks, theme.legend(), "color", "shape")
    most = max((row["needed"] for rows in values.values() for row in rows), default=1)
    sizes = [f"{size:,}" for size in sorted(set(met["voices"]) - {0}, reverse=True)]
    x = charts.numbers(alt.X, "needed", "rival sentences that cancel it", [0, 1.05 * most], format=",d", tickCount=5)
    y = charts.names(alt.Y, "ours", sizes, "the campaign")
    tooltip = [
        *charts.tooltips(ours="sentences of the campaign", kind="mark"),
        *charts.tooltips(",.0f", needed="rival sentences"),
    ]
    mark = alt.Chart().mark_point(size=70, filled=True, opacity=0.9).encode(colour, shape, x=x, y=y, tooltip=tooltip)
    panels = [charts.panel([mark], style, 26 * len(sizes), values=rows) for rows in values.values()]
    return alt.hconcat(*panels, spacing=24)


def _percent(row: dict[str, Any]) -> str:
    return theme.percent(row["exact_share"])


def _filters(tables: Tables, style: Style) -> Any:
    """What each filter rejects of either side, where the rivals write in this style."""
    table = tables["rival_filters"]
    looks = {OURS: {"color": theme.BLUE, "shape": "circle"}, THEIRS: {"color": theme.ORANGE, "shape": "triangle-up"}}
    colour, shape = charts.mark_styles("side", looks, theme.legend(), "color", "shape")
    names = [theme.label(name) for name in theme.ordered(table["defense"], theme.DEFENSES)]
    panels = []
    for place, written in enumerate(theme.ordered(table["rival_style"], theme.STYLES)):
        values = [
            {"filter": theme.label(row["defense"]), "side": side, "share": row[column]}
            for row in theme.rows(table[table["rival_style"] == written])
            for side, column in ((OURS, "rejected"), (THEIRS, "rival_rejected"))
        ]
        across = charts.shares(alt.X, "share", "rejected")
        down = charts.names(alt.Y, "filter", names, labels=not place, labelPadding=9)
        tooltip = [*charts.tooltips(filter="", side=""), *charts.tooltips(".1%", share="rejected")]
        points = alt.Chart().mark_point(size=70, filled=True, opacity=0.9)
        layers = [points.encode(colour, shape, x=across, y=down, tooltip=tooltip)]
        heading = f"Rivals who write in {theme.label(written)} style"
        panels.append(charts.panel(layers, style, 22 * len(names), heading, values))
    return alt.hconcat(*panels, spacing=24)
