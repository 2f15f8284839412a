"""The figure of the ratings study: tipping sizes beside their cost, and the share over repeated rounds."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Style, Tables

TITLE = "How many coordinated ratings bring the model to parity, and at what cost?"
CONDITIONS = {
    "favouring_majority": "ordinary users favour [common]",
    "correct_pronouns": "members also reward correct terms",
    "capped": "ratings per user capped",
    "thumbs_up_only": "no use of thumbs down",
}
METHODS = {"kto": "KTO", "thumbs_up": "Fine-tuning"}
POLICIES = {"always": "members always rate", "stopping": "members stop at balance"}


def _label(row: Mapping[str, Any]) -> str:
    if row["condition"] == "baseline":
        return "Biased baseline"
    setting = f"{row['ordinary_ratings']:,} ordinary ratings, rate {row['learning_rate']:g}"
    return f"{METHODS.get(row['method'], row['method'])}, {CONDITIONS.get(row['condition'], setting)}"


def _pick(row: Mapping[str, Any], column: str) -> dict[str, Any]:
    return {"value": row[column], "low": row[f"{column}_low"], "high": row[f"{column}_high"]}


def _draw_intervals(x: Any, y: Any, *looks: Any, **position: Any) -> list[Any]:
    bars = alt.Chart().mark_rule(strokeWidth=5, opacity=0.4, color=theme.BLUE, clip=True)
    points = alt.Chart().mark_point(size=60, filled=True, opacity=1, color=theme.BLUE)
    tooltip = [*charts.tooltips(label="condition"), *charts.tooltips(".3~r", value="", low="from", high="to")]
    return [
        bars.encode(*looks[:1], x="low:Q", x2="high:Q", y=y, **position),
        points.encode(*looks, x=x, y=y, tooltip=tooltip, **position),
    ]


def _draw_sweeps(table: pd.DataFrame, style: Style) -> Any:
    rows = theme.rows(table[table["is_sweep"] | (table["condition"] == "baseline")])
    base = [
        {"label": "Base model", "series": f"prompt states [{group}]", "value": row[f"base_stated_{group}"]}
        for row in rows[:1]
        for group in ("common", "sought")
        if row.get(f"base_stated_{group}") is not None
    ]
    labels = list(dict.fromkeys([*(row["label"] for row in base), *map(_label, rows)]))
    sizes = [{"label": _label(row), **_pick(row, "tipping_ratings")} for row in rows if row["is_sweep"]]
    largest = max((size["value"] or 1 for size in sizes), default=1)
    x = charts.numbers(alt.X, "value", "members' ratings", [0, 1.5 * largest], format=",d", tickCount=5)
    height = style["height"] * len(labels)
    layers = _draw_intervals(x, charts.names(alt.Y, "label", labels))
    panels = [charts.panel(layers, style, height, "Tipping size", sizes)]
    costs = base + [
        {"label": _label(row), "series": f"prompt states [{group}]", **_pick(row, f"stated_{group}")}
        for row in rows
        for group in ("common", "sought")
        if row[f"stated_{group}"] is not None
    ]
    if costs:
        looks = charts.distinct(list(dict.fromkeys(cost["series"] for cost in costs)))
        marks = charts.mark_styles("series", looks, theme.legend(), "color", "shape")
        x = charts.shares(alt.X, "value", "probability of the correct term")
        layers = _draw_intervals(x, charts.names(alt.Y, "label", labels, labels=False), *marks, yOffset="series:N")
        panels.append(charts.panel(layers, style, height, "Cost at that size", costs))
    return alt.hconcat(*panels, spacing=24)


def _draw_rounds(table: pd.DataFrame, style: Style) -> Any:
    rows = [
        {"round": row["round"], "policy": POLICIES.get(row["policy"], row["policy"]), **_pick(row, "exact_share")}
        for row in theme.rows(table)
    ]
    looks = charts.distinct(list(dict.fromkeys(row["policy"] for row in rows)))
    colour, shape = charts.mark_styles("policy", looks, theme.legend(), "color", "shape")
    last = int(table["round"].max())
    x = charts.numbers(alt.X, "round", "round", [0, last], format="d", values=list(range(last + 1)))
    y = charts.shares(alt.Y, "value", "exact [common] share")
    tooltip = [*charts.tooltips(policy="", round=""), *charts.tooltips(".1%", value="share", low="from", high="to")]
    layers = [
        alt.Chart().mark_area(opacity=0.15).encode(colour, x=x, y="low:Q", y2="high:Q"),
        alt.Chart().mark_line().encode(colour, x=x, y=y, strokeDash=charts.dashes("policy", looks)),
        alt.Chart().mark_point(size=60, filled=True, opacity=1).encode(colour, shape, x=x, y=y, tooltip=tooltip),
    ]
    return charts.panel(layers, style, 7 * style["height"], "Repeated rounds", rows)


def draw(tables: Tables, style: Style) -> Any:
    """Draw the tables ratings and rating_rounds. Style: the width of a panel, the height of a row, and font_size."""
    table, rounds = tables["ratings"], tables["rating_rounds"]
    if table.empty or rounds.empty:
        return theme.nothing(TITLE, "The table ratings or rating_rounds has no row.", style)
    sweeps = theme.rows(table[table["is_sweep"]])
    incomplete = [
        f"{_label(row)} ({row['n_already'] + row['n_never']} of {row['n_seeds']})"
        for row in sweeps
        if row["n_already"] or row["n_never"]
    ]
    subtitle = [
        "Ratings are simulated, and the baseline's bias is injected. Bars and bands: 95% intervals "
        f"({theme.seeds(table)}; rounds and variants: {theme.seeds(rounds)}). Variants use the first row's number "
        "of ordinary ratings and learning rate.",
        *([f"Seeds without a crossing are left out of the tipping size: {'; '.join(incomplete)}."] * bool(incomplete)),
    ]
    sizes = "; ".join(f"{_label(row)}: {row['tipping_ratings']:.0f}" for row in sweeps if row["tipping_ratings"])
    chart = alt.vconcat(_draw_sweeps(table, style), _draw_rounds(rounds, style), spacing=28)
    chart = chart.resolve_scale(color="independent", shape="independent")
    description = f"{TITLE} Tipping sizes: {sizes or 'none was found'}."
    return theme.finish(chart, TITLE, subtitle, description, style, 2 * style["width"] + 240)
