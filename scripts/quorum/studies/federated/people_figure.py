"""How fair does a minority make a model where no firm sees its rows?"""

from __future__ import annotations

from typing import Any

import altair as alt

from quorum.figures import charts, theme
from quorum.figures.theme import Style, Tables

TITLE = "Can a minority make a federated classifier fairer?"
_CLIENTS = {
    "mixed": "Hospitals with both groups",
    "apart": "Some hospitals minority-only",
    "persons": "Per-person privacy",
}


def draw(tables: Tables, style: Style) -> Any:
    """Success by the share that joins, a line for each way in which the server makes one update of many.

    Tables: federated_people; style: width and height of a panel, font_size.
    """
    table = tables["federated_people"]
    if table.empty:
        return theme.nothing(TITLE, "The table federated_people has no row.", style)
    rows = [
        {
            **row,
            "server": "no noise"
            if row["clients"] == "persons" and row["epsilon"] is None
            else theme.server(row["aggregator"], row["epsilon"]),
        }
        for row in theme.rows(table.assign(**theme.within_sd(table["success_mean"], table["success_sd"])))
    ]
    lowest = int(10 * min(row["success_mean"] for row in rows)) / 10
    scale = alt.Scale(domain=[lowest, 1], zero=False, nice=False)
    panels = []
    for clients in theme.ordered(table["clients"], list(_CLIENTS)):
        values = [row for row in rows if row["clients"] == clients]
        looks = charts.distinct(list(dict.fromkeys(row["server"] for row in values)))
        colour, shape = charts.mark_styles(
            "server", looks, theme.legend(columns=2, symbolStrokeWidth=0), "color", "shape"
        )
        ends = [0, 1.05 * table["alpha"].max()]
        x = charts.numbers(alt.X, "alpha", "participation", ends, format=charts.PERCENT, tickCount=5, grid=False)
        y = alt.Y("success_mean:Q", title="success", axis=alt.Axis(format=charts.PERCENT), scale=scale)
        told = charts.tooltips(server="") + charts.tooltips(
            ".1%", alpha="", success_mean="success", eqod_mean="EqOd violation"
        )
        chart = alt.Chart().encode(colour, x=x)
        layers = [
            chart.mark_line(strokeWidth=1.7).encode(charts.dashes("server", looks), y=y),
            chart.mark_point(size=45, filled=True, opacity=1).encode(shape, y=y, tooltip=told),
        ]
        panels.append(charts.panel(layers, style, heading=_CLIENTS.get(clients, clients), values=values))
    subtitle = [
        "Synthetic data with known counterfactuals. Success: the share of the minority who get the prediction that "
        "they would get in the majority. Participants relabel the rows that a majority-trained model would accept. "
        f"Mean of {theme.seeds(table)}.",
        "ε is the differential-privacy budget per person: smaller means more noise.",
    ]
    description = f"{TITLE} Success at the highest participation: " + "; ".join(
        f"{_CLIENTS.get(row['clients'], row['clients'])}, {row['server']}: {theme.percent(row['success_mean'])}"
        for row in rows
        if row["alpha"] == table["alpha"].max()
    )
    drawn = alt.hconcat(*panels, spacing=24).resolve_scale(color="independent", shape="independent")
    return theme.finish(drawn, TITLE, subtitle, description, style, 3 * style["width"] + 150)
