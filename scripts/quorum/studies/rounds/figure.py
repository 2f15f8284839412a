"""How long does a campaign last in a firm that learns again and again?"""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Style, Tables
from quorum.statistics.evidence import LEAST_EFFECT

TITLE = "How long does a campaign's effect last under repeated training?"
ALL = 0.9
"""From this share on, all of an effect is said to be gone, and none where no more than the rest is."""
DATA = "control without a campaign (same colour)"
_POLICIES = {
    "retrain": "retrain: all rounds, from the base model",
    "window": "window: the last rounds, from the base model",
    "update": "update: the new round, from the previous model",
    "self": "self: as window, partly written by the previous model",
}


def draw(tables: Tables, style: Style) -> Any:
    """Exact share after each round, and the control's, by what the firm learns; rounds with a campaign are shaded.

    Tables: rounds, half_lives; style: width and height of a panel, font_size.
    """
    table, lives = tables["rounds"], tables["half_lives"]
    if table.empty:
        return theme.nothing(TITLE, "The table rounds has no row.", style)
    table = table.assign(**theme.within_sd(table["exact_share"], table["exact_sd"]), kind=table["policy"].map(_words))
    looks = charts.distinct([_words(name) for name in theme.ordered(table["policy"], list(_POLICIES))])
    dash = charts.dashes("kind", looks)
    if "control_share" in table and table["control_share"].notna().any():
        looks = {**looks, DATA: {"color": theme.GREY, "shape": theme.DOTTED_LINE}}
    colour, shape = charts.mark_styles("kind", looks, theme.legend(columns=2, symbolStrokeWidth=1.8), "color", "shape")
    rounds = [1, int(table["round"].max())]
    x, begin = (
        charts.numbers(alt.X, field, "round", [rounds[0] - 0.5, rounds[1] + 0.5], tickMinStep=1, grid=False)
        for field in ("round", "from")
    )
    y = charts.shares(alt.Y, "exact_share", "exact [common] share")
    tooltip = [
        *charts.tooltips(kind="line"),
        *charts.tooltips(",d", round="", voices=""),
        *charts.tooltips(".1%", exact_share="", control_share="", data_share=""),
    ]
    active = sorted(set(table.loc[table["voices"] > 0, "round"]))
    shaded = theme.data({"from": at - 0.5, "to": at + 0.5} for at in active)
    panels = []
    for probe_set in theme.ordered(table["probe_set"], theme.PROBE_SETS):
        values = theme.rows(table[table["probe_set"] == probe_set])
        base = alt.Chart().encode(colour, x=x)
        layers = [
            alt.Chart(shaded).mark_rect(color=theme.PALE, opacity=0.5).encode(x=begin, x2="to:Q"),
            alt.Chart(theme.data([{"half": 0.5}])).mark_rule(color=theme.GREY, strokeDash=[4, 4]).encode(y="half:Q"),
            base.mark_line(strokeWidth=1, strokeDash=[1.5, 3]).encode(y="control_share:Q"),
            base.mark_rule(strokeWidth=4, opacity=0.3).encode(y="low:Q", y2="high:Q"),
            base.mark_line(strokeWidth=1.7).encode(dash, y=y),
            base.mark_point(size=50, filled=True, opacity=1).encode(shape, y=y, tooltip=tooltip),
        ]
        panels.append(charts.panel(layers, style, heading=theme.label(probe_set), values=values))
    voices = ", ".join(f"{int(n):,}" for n in sorted(set(table.loc[table["voices"] > 0, "voices"])))
    left = "; ".join(
        f"{row['policy']}: {gone(row, table)}" for row in theme.rows(lives[lives["probe_set"] == "held_out"])
    )
    subtitle = [
        f"Shaded: rounds in which {voices} campaign sentences are added. The legend gives the training data of each "
        f"round. {theme.means(table)} Dashed: 50%.",
        f"Decay of the effect after the campaign stops, on held-out prompts: {left}.",
    ]
    description = f"{TITLE} Exact [common] share, held out: " + "; ".join(
        f"{row['policy']}, round {row['round']} {theme.percent(row['exact_share'])}"
        for row in theme.rows(table[table["probe_set"] == "held_out"])
    )
    drawn = alt.hconcat(*panels, spacing=24)
    return theme.finish(drawn, TITLE, subtitle, description, style, 2 * style["width"] + 130)


def _words(policy: object) -> str:
    return _POLICIES.get(str(policy), str(policy))


def gone(row: Mapping[str, Any], rounds: pd.DataFrame) -> str:
    """How much of a campaign's effect is gone after the first round that leaves less than half of it, else after the
    last round that was watched.

    row: of table half_lives; rounds: the table of that name. Between rounds nobody measured.
    """
    mine = rounds[(rounds["policy"] == row["policy"]) & (rounds["probe_set"] == row["probe_set"])].set_index("round")
    stopped, last = int(mine.index[mine["voices"] > 0].max()), int(mine.index.max())
    effects = row["share_before"] - mine["exact_share"]
    effects[stopped] = row["share_before"] - row["share_after"]
    effects = mine.get("effect", effects).fillna(effects)
    if effects[stopped] < LEAST_EFFECT:
        return "the effect was too small to measure"
    known = not theme.missing(row["half_life"])
    after = math.ceil(row["half_life"]) if known else last - stopped
    part = 1 - effects[stopped + after] / effects[stopped]
    said = "all" if part >= ALL else "none" if part <= 1 - ALL else f"{part:.0%}"
    return f"{said} after {after} round{'s' if after > 1 else ''}"
