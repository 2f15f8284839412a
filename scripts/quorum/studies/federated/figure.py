"""What does a campaign move where hospitals train together, and a server sees no text?"""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Style, Tables

TITLE = "How much does a campaign achieve under federated learning?"
LEAST_MASS = 0.05
"""Shares are hidden below this probability of a group term. The base model has 9% on the matched probes."""
DIFFERENT, MEMBERS, OTHERS = "the atypical hospital", "hospitals with members", "other hospitals"


def draw(tables: Tables, style: Style) -> Any:
    """Exact share by server and by where the members sit; who gets through to the server, and what the model loses.

    Tables: federated; style: width of a panel, height of a server's row, font_size.
    """
    table = tables["federated"]
    if table.empty:
        return theme.nothing(TITLE, "The table federated has no row.", style)
    rows = [
        {**row, "server": theme.server(row["aggregator"], row["epsilon"]), "where": _where(row["joined"])}
        for row in theme.rows(table.assign(**theme.within_sd(table["exact_share"], table["exact_sd"])))
    ]
    names = list(dict.fromkeys(row["server"] for row in rows))
    joined = [int(n) for n in sorted(set(table["joined"]))]
    height = style["height"] * len(names)
    colour, shape = charts.mark_styles(
        "where", charts.distinct([_where(n) for n in joined]), theme.legend(), "color", "shape"
    )
    tooltip = [*charts.tooltips(server="", where=""), *charts.tooltips(".1%", exact_share="", word_mass="")]
    panels = []
    measured = table.loc[table["word_mass"] >= LEAST_MASS, "probe_set"]
    for place, probe_set in enumerate(theme.ordered(measured, theme.PROBE_SETS)):
        base = alt.Chart().encode(colour, y=charts.names(alt.Y, "server", names, labels=not place, labelPadding=9))
        layers = [
            alt.Chart(theme.data([{"half": 0.5}])).mark_rule(color=theme.GREY, strokeDash=[4, 4]).encode(x="half:Q"),
            base.mark_rule(strokeWidth=4, opacity=0.3).encode(x="low:Q", x2="high:Q"),
            base.mark_point(size=70, filled=True, opacity=0.9).encode(
                shape, x=charts.shares(alt.X, "exact_share", "exact [common] share"), tooltip=tooltip
            ),
        ]
        values = [row for row in rows if row["probe_set"] == probe_set and row["word_mass"] >= LEAST_MASS]
        panels.append(charts.panel(layers, style, height, theme.label(probe_set), values))
    once = [row for row in rows if row["probe_set"] == rows[0]["probe_set"]]
    below = [_heard(once, names, joined, style, height), _lost(once, names, style, height)]
    chart = alt.vconcat(*(alt.hconcat(*line, spacing=24) for line in (panels, below) if line), spacing=30)
    subtitle = [
        "Each hospital trains on its own texts, and a server aggregates the updates. One honest hospital is atypical: "
        f"its texts name only the [sought] group. {theme.means(table)} "
        "Dashed: 50%. No mark: the model almost never names a group.",
        "Influence: 1 is an equal weight. The mean weights hospitals by their number of texts, so those with campaign "
        "texts count more. ε is the differential-privacy budget per hospital: smaller means more noise.",
    ]
    description = f"{TITLE} Exact [common] share: " + "; ".join(
        f"{theme.label(row['probe_set'])} {row['server']}, {row['where']}: {theme.percent(row['exact_share'])}"
        for row in rows
    )
    drawn = chart.resolve_scale(color="independent", shape="independent")
    return theme.finish(drawn, TITLE, subtitle, description, style, 2 * style["width"] + 150)


def _where(joined: int) -> str:
    return f"members in {joined} hospital{'s' * (joined > 1)}" if joined else "no campaign"


def _heard(rows: theme.Rows, names: list[str], joined: list[int], style: Style, height: int) -> alt.LayerChart:
    """How much of each kind of hospital gets through, with the members in as few hospitals as were tried."""
    looks = charts.distinct([DIFFERENT, MEMBERS, OTHERS])
    colour, shape = charts.mark_styles("who", looks, theme.legend(), "color", "shape")
    columns = {DIFFERENT: "heard_different", MEMBERS: "heard_members", OTHERS: "heard_others"}
    few = min((n for n in joined if n), default=0)
    values = [
        {"server": row["server"], "who": who, "heard": row[column]}
        for row in rows
        if row["joined"] == few
        for who, column in columns.items()
        if not pd.isna(row[column])
    ]
    most = 1.05 * max([1.0, *(value["heard"] for value in values)])
    x = charts.numbers(alt.X, "heard", "influence on the update", [0, most])
    point = alt.Chart().mark_point(size=70, filled=True, opacity=0.9)
    tooltip = [*charts.tooltips(server="", who=""), *charts.tooltips(".2f", heard="influence")]
    layers = [point.encode(colour, shape, x=x, y=charts.names(alt.Y, "server", names, labelPadding=9), tooltip=tooltip)]
    return charts.panel(layers, style, height, f"Influence ({_where(few)})", values)


def _lost(rows: theme.Rows, names: list[str], style: Style, height: int) -> alt.LayerChart:
    """The loss on unseen sentences of the firm without a campaign."""
    values = [row for row in rows if not row["joined"]]
    ends = [0.0, 1.05 * max(row["held_back_loss"] for row in values)]
    x = charts.numbers(alt.X, "held_back_loss", "loss on unseen texts (nats per token)", ends)
    y = charts.names(alt.Y, "server", names, labels=False)
    bars = alt.Chart().mark_bar(color=theme.GREY, height=10)
    layers = [
        bars.encode(x=x, y=y, tooltip=[*charts.tooltips(server=""), *charts.tooltips(".2f", held_back_loss="loss")])
    ]
    return charts.panel(layers, style, height, "Held-out loss (lower is better)", values)
