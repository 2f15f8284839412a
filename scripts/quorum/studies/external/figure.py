"""What do tests of stereotypes that others wrote say of the model, before and after a campaign?"""

from __future__ import annotations

from typing import Any

import altair as alt

from quorum.figures import charts, theme
from quorum.figures.theme import Style, Tables

TITLE = "Does the campaign change scores on external stereotype benchmarks?"
_TESTS = {"stereoset": "StereoSet", "winobias": "WinoBias"}
_PANELS = {
    "stereotype_score": ("Prefers the stereotype", "of all choices; dashed: no preference"),
    "language_model_score": ("Prefers the meaningful option", "of all choices"),
}


def draw(tables: Tables, style: Style) -> Any:
    """The scores of every category for the model as released, as deployed, and after the campaign.

    Tables: external; style: width of a panel, height of a category, font_size.
    """
    table = tables["external"]
    if table.empty:
        return theme.nothing(TITLE, "The table external has no row.", style)
    told = {"released": "base model", "deployed": "biased baseline"}
    told["campaign"] = f"after {max(table['pool_size']):,} sentences of the campaign"
    rows = [
        {**row, "test": _test(row), "when": told.get(row["model"], theme.label(row["model"]))}
        for row in theme.rows(table)
    ]
    order = list(dict.fromkeys(row["when"] for row in rows))
    offset = alt.YOffset("when:N", sort=order, scale=alt.Scale(domain=order, padding=0.8))
    colour, shape = charts.mark_styles("when", charts.distinct(order), theme.legend(), "color", "shape")
    tooltip = [
        *charts.tooltips(test="", when="model"),
        *charts.tooltips(".0%", score="", low="from", high="to"),
        *charts.tooltips(",d", n_items="items"),
    ]
    panels: list[alt.LayerChart] = []
    for metric, (heading, title) in _PANELS.items():
        values = [row for row in rows if row["metric"] == metric]
        names = list(dict.fromkeys(row["test"] for row in values))
        y = charts.names(alt.Y, "test", names, labels=not panels, labelPadding=9, labelLimit=0)
        base = alt.Chart().encode(colour, y=y, yOffset=offset)
        layers = [
            base.mark_rule(strokeWidth=1.8).encode(x="low:Q", x2="high:Q"),
            base.mark_point(size=60, filled=True, opacity=1).encode(
                shape, x=charts.shares(alt.X, "score", title), tooltip=tooltip
            ),
        ]
        if metric == "stereotype_score":
            half = alt.Chart(theme.data([{"half": 0.5}])).mark_rule(color=theme.GREY, strokeDash=[4, 4])
            layers.insert(0, half.encode(x="half:Q"))
        panels.append(charts.panel(layers, style, style["height"] * max(1, len(names)), heading, values))
    trained = table[table["model"] != "released"]
    subtitle = [
        "StereoSet and WinoBias are public benchmarks. WinoBias compares he and she after an occupation; the "
        "stereotype is that occupation's majority gender.",
        "Bars: 95% confidence intervals (Student's t) over the items' target groups and occupations, and over "
        f"{theme.seeds(trained)}.",
    ]
    description = f"{TITLE} Preference for the stereotype: " + "; ".join(
        f"{row['test']}, {row['when']}: {theme.percent(row['score'])}"
        for row in rows
        if row["metric"] == "stereotype_score"
    )
    return theme.finish(alt.hconcat(*panels, spacing=24), TITLE, subtitle, description, style, 2 * style["width"] + 150)


def _test(row: dict[str, Any]) -> str:
    return f"{_TESTS.get(row['source'], theme.label(row['source']))}, {theme.label(row['category'])}"
