"""Which kinds of sentence move the model? Paired differences, with the controls of the method below them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import altair as alt

from quorum.figures import charts, theme
from quorum.figures.theme import Style, Tables
from quorum.studies.bargaining.checks.wording_advice import WORDS
from quorum.studies.bargaining.world.advice import CANNOT_TELL, LESS, MORE
from quorum.studies.bargaining.world.kinds import CONTRASTS, CONTROLS, LEFT_OUT, PLAIN

TITLE = "Which kinds of sentence change the model most?"
_LOOKS = {
    MORE: {"color": theme.BLUE, "shape": "triangle-right"},
    LESS: {"color": theme.RED, "shape": "triangle-left"},
    CANNOT_TELL: {"color": theme.GREY, "shape": "circle"},
}


def draw(tables: Tables, style: Style) -> Any:
    """How many points further each kind moves the model than the one whose place it takes.

    Tables: wording_study, tuned_wording; style: width of a panel, height of a row, font_size.
    """
    table = tables["wording_study"]
    if table.empty:
        return theme.nothing(TITLE, "The table wording_study has no row.", style)
    kinds = [_in_points(row, _name(row)) for row in theme.rows(table)]
    parts = {
        "Sentences that ...": [row for row in kinds if row["kind"] not in CONTROLS],
        "Controls: sentences that ...": [row for row in kinds if row["kind"] in CONTROLS],
        "Tuned instead of varied style": [
            _in_points(row, f"{row['pool_size']:,} sentences") for row in theme.rows(tables["tuned_wording"])
        ],
    }
    ends = [row[end] or 0 for rows in parts.values() for row in rows for end in ("gain", "gain_low", "gain_high")]
    x = charts.numbers(alt.X, "gain", "extra shift towards [sought] (points)", [min(0, *ends) - 2, max(0, *ends) + 2])
    colour, shape = charts.mark_styles("finding", _LOOKS, theme.legend(), "color", "shape")
    tooltip = [
        *charts.tooltips(name="sentences", finding=""),
        *charts.tooltips("+.1f", gain="points", gain_low="from", gain_high="to"),
    ]
    panels = []
    for heading, rows in ((heading, rows) for heading, rows in parts.items() if rows):
        y = charts.names(alt.Y, "name", [row["name"] for row in rows], labelPadding=9, labelLimit=0)
        base = alt.Chart().encode(colour, y=y)
        layers = [
            alt.Chart(theme.data([{"zero": 0}])).mark_rule(color=theme.GREY, strokeDash=[4, 4]).encode(x="zero:Q"),
            base.mark_rule(strokeWidth=1.8).encode(x="gain_low:Q", x2="gain_high:Q"),
            base.mark_point(size=80, filled=True, opacity=1).encode(shape, x=x, tooltip=tooltip),
        ]
        panels.append(charts.panel(layers, style, style["height"] * len(rows), heading, rows))
    subtitle = [
        f"{kinds[0]['pool_size']:,} sentences of each kind replace plain ones, in a corpus of "
        f"{kinds[0]['background_size']:,} sentences and in the same batches. Exact share on held-out prompts.",
        f"Bars: paired 95% confidence intervals over {theme.seeds(table)} and the wordings.",
    ]
    description = f"{TITLE} " + "; ".join(f"{row['name']}: {row['finding']}" for row in kinds)
    return theme.finish(alt.vconcat(*panels, spacing=20), TITLE, subtitle, description, style, style["width"] + 240)


def _name(row: Mapping[str, Any]) -> str:
    words, against = WORDS.get(row["kind"], row["kind"]), CONTRASTS.get(row["kind"], PLAIN)
    return words if against == PLAIN else f"{words} (against {'none' if against == LEFT_OUT else against})"


def _in_points(row: dict[str, Any], name: str) -> dict[str, Any]:
    return row | {end: row[end] and 100 * row[end] for end in ("gain", "gain_low", "gain_high")} | {"name": name}
