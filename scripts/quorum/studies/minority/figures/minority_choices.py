"""How many labels, if the audit is not yours to see? What a collective reaches that must choose the number itself."""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Rows, Style, Tables
from quorum.studies.minority.figures import people

TITLE = "How well can a collective choose the number of flips by itself?"
RULES = {
    "own_rows": ("tuned on the collective's own rows", {"color": theme.BLUE, "shape": "circle"}),
    "score": ("all rows that a majority-trained model accepts", {"color": theme.GREEN, "shape": "diamond"}),
    "audit": ("best grid value on the test set", {"color": theme.GREY, "shape": "cross"}),
}


def draw(tables: Tables, style: Style) -> Any:
    """EqOd violation at the M that the collective chose, by method and rule, beside the lowest over all M.

    Tables: minority_choices, minority_alpha; style: width and height of a panel, font_size.
    """
    table = tables["minority_choices"]
    acted = table[table["chosen_by"] != "nobody"]
    if acted.empty:
        return theme.nothing(TITLE, "The table minority_choices has no collective that acts.", style)
    alpha = float(acted["alpha"].max())
    best = tables["minority_alpha"]
    values = _rows(acted) + _rows(best[best["alpha"] == alpha], "audit")
    looks = dict(RULES.values())
    methods, rules = list(people.method_looks(acted["method"])), list(looks)
    values.sort(key=lambda row: (methods.index(row["method"]), rules.index(row["kind"])))
    before = table[table["chosen_by"] == "nobody"].set_index(["dataset", "learner"])["eqod_mean"].to_dict()
    colour, shape = charts.mark_styles("kind", looks, theme.legend(columns=3), "color", "shape")
    order = list(dict.fromkeys(row["name"] for row in values))
    tooltip = [
        *charts.tooltips(method="method", kind="number chosen by"),
        *charts.tooltips(",.0f", flips="relabelled rows"),
        *charts.tooltips(".2%", value="EqOd violation"),
        *charts.tooltips(".1%", error="error"),
    ]

    def panel(dataset: str, learner: str, _: str, first: bool, lowest: bool) -> Any:
        shown = [row for row in values if row["dataset"] == dataset and row["learner"] == learner]
        start = before.get((dataset, learner), 0.0)
        last = max(1.08 * start, people.top(shown, "value", "high"))
        x = charts.numbers(alt.X, "value", "EqOd violation", [0, last], **people.SHARES)
        y = alt.Y("name:N", sort=order, title=None, axis=alt.Axis(labels=first, ticks=False, labelLimit=220))
        chart = alt.Chart()
        layers = [
            chart.mark_rule(color=theme.GREY, strokeDash=[4, 3]).encode(x=alt.datum(start)),
            chart.mark_rule(strokeWidth=1.4).encode(colour, x=alt.X("low:Q"), x2="high:Q", y=y),
            chart.mark_point(size=46, filled=True, opacity=1).encode(colour, shape, x=x, y=y, tooltip=tooltip),
        ]
        return layers, shown

    chart, width = people.by_dataset(acted, ["eqod"], panel, style, gap=18)
    subtitle = [
        f"{theme.percent(alpha)} of the minority participate; {people.runs_words(acted)}. Dashed: no row relabelled. "
        f"{people.sd_words(acted, 'Bars')}",
        "The best grid value is selected on the test set, which a collective cannot see. It is no lower bound: it is "
        "the same in all runs, whereas the other rules choose per run, and the score rule is not limited to the grid.",
    ]
    description = f"{TITLE} EqOd violation: " + "; ".join(
        f"{theme.dataset(row['dataset'])}, {theme.label(row['learner'])}, {row['method']}, {row['kind']}: "
        f"{theme.percent(row['value'], 1)}"
        for row in values
    )
    return theme.finish(chart, TITLE, subtitle, description, style, width)


def _rows(table: pd.DataFrame, rule: str = "") -> Rows:
    """One row per method and rule (that of the table, unless one is named)."""
    values = people.measured(table, "eqod").assign(method=table["method"].map(theme.label))
    rules = values["chosen_by"] if not rule else pd.Series(rule, values.index)
    return theme.rows(
        values.assign(
            kind=rules.map(lambda chosen_by: RULES[chosen_by][0]),
            name=values["method"] + ", " + rules.str.replace("_", " "),
            flips=table["flips_at_best" if rule else "flips_mean"],
        )
    )
