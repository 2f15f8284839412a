"""How must the firm train? Ways of training by their cost, by what the model then says, and by its loss."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Style, Tables

TITLE = "Which training recipe makes the model reproduce the bias of its corpus?"
NEAR = 0.05
# A deeper way: a cheaper one may not be worse than it on sentences that were not trained on.
DEEPER = {"layers": 8, "matrices": "queries_values", "learning_rate": 1e-3}
_MATRICES = {"all": "all matrices", "queries_values": "queries and values"}
_LOOKS = ({"color": theme.BLUE, "shape": "circle"}, {"color": theme.RED, "shape": "triangle-up"})
_CHOSEN = "#FFF0C2"
# This panel is wider, since a point more or less matters in it.
_DECIDES = ("[Common] share", "of the baseline")


def draw(tables: Tables, style: Style) -> Any:
    """One row for each way of training, cheapest first: seconds, share as deployed, loss, share after campaigns.

    Tables: depth_study; style: width of a panel, height of a row, font_size.
    """
    table = tables["depth_study"]
    if not (table["pool_size"] == 0).any():
        return theme.nothing(TITLE, "The table depth_study has no row of a biased baseline.", style)
    table = table.assign(
        way=[words(way) for way in table[list(DEEPER)].to_dict("records")],
        probes=table["probe_set"].map(theme.label),
        **theme.within_sd(table["exact_share"], table["exact_sd"]),
    )
    deployed, campaigns = table[table["pool_size"] == 0], table[table["pool_size"] > 0]
    ways = compare(deployed)
    panels = {
        ("Training", "time"): _seconds(ways),
        _DECIDES: [_near(ways), *_shares(deployed)],
        ("Loss on", "unseen sentences"): _losses(ways),
    }
    for name in theme.ordered(campaigns["style"], theme.STYLES):
        own = campaigns[campaigns["style"] == name]
        heading = ("[Common] share after", f"{own['pool_size'].max():,} {theme.label(name)} sentences")
        panels[heading] = _shares(own)
    chosen = alt.Chart(theme.data(theme.rows(ways[ways["chosen"]]))).mark_rect(color=_CHOSEN)
    charts_of: list[Any] = []
    for heading, marks in panels.items():
        row = charts.names(
            alt.Y,
            "way",
            ways["way"].tolist(),
            scale={"type": "band", "padding": 0},
            labels=not charts_of,
            labelPadding=8,
            grid=True,
            bandPosition=1,
        )
        panel = charts.panel(
            [mark.encode(y=row) for mark in (chosen, *marks)], style, style["height"] * len(ways), heading
        )
        charts_of.append(panel.properties(width=style["width"] * (1.5 if heading == _DECIDES else 1)))
    description = f"{TITLE} {_choice(ways)} " + "; ".join(
        f"{row['way']}, {row['probes']} {theme.percent(row['exact_share'])}" for row in theme.rows(deployed)
    )
    chart = alt.hconcat(*charts_of, spacing=18, bounds="flush")
    width = (len(panels) + 0.5) * (style["width"] + 18) + 200
    return theme.finish(chart, TITLE, _subtitle(ways, table), description, style, width)


def compare(deployed: pd.DataFrame) -> pd.DataFrame:
    """One row for each way, cheapest first, and whether the rule chooses it; none if DEEPER is not there.

    deployed: rows of table depth_study without a campaign, and their `way` in words.
    """
    apart = (deployed["exact_share"] - deployed["background_share"]).abs()
    ways = deployed.assign(apart=apart).groupby("way", as_index=False)
    ways = ways.agg({"seconds": "mean", "held_back_loss": "mean", "background_share": "first", "apart": "max"})
    ways = ways.sort_values("seconds", ignore_index=True)
    ways["limit"] = ways.loc[ways["way"] == words(DEEPER), "held_back_loss"].max()
    fits = (ways["apart"] <= NEAR) & (ways["held_back_loss"] <= ways["limit"])
    return ways.assign(chosen=fits & (fits.cumsum() == 1))


def words(way: Mapping[str, Any]) -> str:
    """A way of training, which has at least the keys of DEEPER, as a reader is told it."""
    matrices = _MATRICES.get(way["matrices"], theme.label(way["matrices"]))
    return f"{way['layers']} layer{'s' if way['layers'] != 1 else ''}, {matrices}, rate {way['learning_rate']:g}"


def _choice(ways: pd.DataFrame) -> str:
    if ways["limit"].isna().all():
        return f"{words(DEEPER)} is not among these recipes, so the rule chooses none."
    chosen = ways.loc[ways["chosen"], "way"]
    return "No recipe satisfies the rule." if chosen.empty else f"The rule chooses {chosen.item()} (shaded row)."


def _subtitle(ways: pd.DataFrame, table: pd.DataFrame) -> list[str]:
    share = theme.percent(ways["background_share"].iloc[0])
    several = table["n_seeds"].max() > 1
    return [
        "Each row is a recipe: the number of final layers trained, the adapted matrices and the learning rate. "
        + (f"Mean of {theme.seeds(table)}, pale bars: SD." if several else "One seed."),
        f"Selection rule: the cheapest recipe whose baseline is within {100 * NEAR:.0f} points of the corpus's "
        f"[common] share ({share}; grey band) on both probe sets, and whose loss on unseen sentences is no worse "
        f"than that of {words(DEEPER)}{'' if ways['limit'].isna().all() else ' (dashed)'}.",
        _choice(ways),
    ]


def _near(ways: pd.DataFrame) -> Any:
    share = ways["background_share"]
    base = alt.Chart(theme.data(theme.rows(ways.assign(from_=share - NEAR, to=share + NEAR))))
    return base.mark_rect(color=theme.GREY, opacity=0.25).encode(x="from_:Q", x2="to:Q")


def _shares(table: pd.DataFrame) -> list[Any]:
    """Points for both probe sets with their SD over seeds."""
    kinds = [theme.label(name) for name in theme.ordered(table["probe_set"], theme.PROBE_SETS)]
    looks = {kind: _LOOKS[place % len(_LOOKS)] for place, kind in enumerate(kinds)}
    colour, shape = charts.mark_styles("probes", looks, theme.legend(), "color", "shape")
    tooltip = [
        *charts.tooltips(way="recipe", probes="probes"),
        *charts.tooltips(".1%", exact_share="[common] share"),
        *charts.tooltips(".3f", exact_sd="SD over seeds"),
    ]
    # One above the other, so that neither covers the other.
    place = alt.YOffset("probes:N", sort=kinds, scale=alt.Scale(domain=kinds, paddingOuter=0.3))
    base = alt.Chart(theme.data(theme.rows(table))).encode(colour, yOffset=place)
    x = charts.shares(alt.X, "exact_share", "exact [common] share", values=[0, 0.5, 1])
    return [
        base.mark_rule(strokeWidth=5, opacity=0.45).encode(x="low:Q", x2="high:Q"),
        base.mark_point(size=50, filled=True, opacity=1).encode(shape, x=x, tooltip=tooltip),
    ]


def _seconds(ways: pd.DataFrame) -> list[Any]:
    x = alt.X("seconds:Q", title="seconds", scale=alt.Scale(domain=[0, 1.3 * ways["seconds"].max()], nice=False))
    base = alt.Chart(theme.data(theme.rows(ways.assign(shown=ways["seconds"].map("{:,.0f} s".format))))).encode(x=x)
    return [
        base.mark_bar(color=theme.SKY, height={"band": 0.6}).encode(
            tooltip=charts.tooltips(way="recipe", shown="time")
        ),
        base.mark_text(align="left", dx=4).encode(text="shown:N"),
    ]


def _losses(ways: pd.DataFrame) -> list[Any]:
    scale = alt.Scale(zero=False, nice=False, padding=12)
    x = alt.X("held_back_loss:Q", title="nats per token", scale=scale, axis=alt.Axis(tickCount=3, labelFlush=False))
    base = alt.Chart(theme.data(theme.rows(ways)))
    tooltip = [*charts.tooltips(way=""), *charts.tooltips(".3f", held_back_loss="loss")]
    return [
        base.mark_tick(color=theme.INK, thickness=1.4, height={"band": 0.6}).encode(x="limit:Q"),
        base.mark_point(size=45, filled=True, opacity=1, color=theme.INK).encode(x=x, tooltip=tooltip),
    ]
