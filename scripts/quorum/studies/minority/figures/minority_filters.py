"""Can the firm undo it? What filters for labels leave of the gain, and whom they cost their place in the data."""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Rows, Style, Tables
from quorum.studies.minority.figures import people

TITLE = "How much of the fairness gain survives when the firm filters labels?"
NOBODY = "no collective action"
_FILTERS = ("none", "label_noise", "minority_labels", "accuracy")
_MEASURES = {"eqod": "EqOd violation", "minority_rows_lost": ["unchanged minority", "rows rejected"]}


def draw(tables: Tables, style: Style) -> Any:
    """EqOd violation behind each filter at each strength, by method, and the honest minority rows that it rejects.

    Tables: minority_filters; style: width of a panel, height of a row, font_size.
    """
    table = tables["minority_filters"]
    if table.empty:
        return theme.nothing(TITLE, "The table minority_filters has no row.", style)
    acted = table[table["method"] != "none"]
    looks = people.method_looks(acted["method"]) | {NOBODY: {"color": theme.GREY, "shape": "square"}}
    colour, shape = charts.mark_styles("kind", looks, theme.legend(columns=5), "color", "shape")
    strengths = theme.ordered(table["strength"], ("none", *theme.STRENGTHS))
    filters = theme.ordered(table["defense"], _FILTERS)
    lines = [(name, strength) for name in filters for strength in strengths if (name == "none") == (strength == "none")]
    order = [_line(*line) for line in lines]
    values = _rows(table)
    before = table[(table["method"] == "none") & (table["defense"] == "none")]
    start = before.set_index(["dataset", "learner"])["eqod_mean"].to_dict()

    def panel(dataset: str, learner: str, measure: str, first: bool, lowest: bool) -> Any:
        shown = [
            row | {"value": row[measure], "low": row[f"{measure}_low"], "high": row[f"{measure}_high"]}
            for row in values
            if (row["dataset"], row["learner"]) == (dataset, learner)
        ]
        last = people.top(shown, "value", "high")
        form = people.SHARES if measure == "eqod" else {"format": ",~f", "tickCount": 4}
        x = charts.numbers(alt.X, "value", _MEASURES[measure], [-0.03 * last, last], grid=False, **form)
        y = charts.names(alt.Y, "line", order, labels=first, labelLimit=220, grid=True)
        chart = alt.Chart().encode(y=y, yOffset=alt.YOffset("kind:N", sort=list(looks)))
        told = [
            *charts.tooltips(kind="who", line="filter"),
            *charts.tooltips(".1%", recall="relabelled rows rejected", eqod="EqOd violation", error="error"),
            *charts.tooltips(",.0f", minority_rows_lost="unchanged rows rejected"),
        ]
        layers = [
            chart.mark_rule(strokeWidth=1.2).encode(colour, x=alt.X("low:Q"), x2="high:Q"),
            chart.mark_point(size=28, filled=True, opacity=1).encode(colour, shape, x=x, tooltip=told),
        ]
        if measure == "eqod" and (dataset, learner) in start:
            rule = alt.Chart(theme.data([{}])).mark_rule(color=theme.GREY, strokeDash=[4, 3])
            layers.insert(0, rule.encode(x=alt.datum(start[dataset, learner])))
        return layers, shown

    size = {**style, "height": style["height"] * len(order)}
    chart, width = people.by_dataset(table, tuple(_MEASURES), panel, size, gap=18)
    flips = theme.percent(acted["alpha"].iloc[0]) if len(acted) else "None"
    subtitle = [
        f"{flips} of the minority participate; {people.runs_words(table)}. Dashed: no action and no filter. "
        f"{people.sd_words(table, 'Bars')}Strength: the share of the inspected rows (of datasets, for the accuracy "
        "filter) that a filter rejects without collective action.",
        "Label noise: rejects labels that a model trained on the other rows finds unlikely. Minority labels: the same, "
        "for the minority's favourable labels only. Accuracy: rejects all new labels if the error rises significantly.",
    ]
    description = f"{TITLE} EqOd violation: " + "; ".join(
        f"{theme.dataset(row['dataset'])}, {theme.label(row['learner'])}, {row['kind']}, {row['line']}: "
        f"{theme.percent(row['eqod'], 1)}"
        for row in values
    )
    return theme.finish(chart, TITLE, subtitle, description, style, width)


def _line(name: str, strength: str) -> str:
    return "no filter" if name == "none" else f"{theme.label(name)}, {strength}"


def _rows(table: pd.DataFrame) -> Rows:
    values = []
    for row in theme.rows(table):
        spreads: dict[str, float | None] = {}
        for measure in _MEASURES:
            mean, sd = row[f"{measure}_mean"], row[f"{measure}_sd"]
            spreads |= {
                measure: mean,
                f"{measure}_low": None if sd is None else max(0, mean - sd),
                f"{measure}_high": None if sd is None else mean + sd,
            }
        values.append(
            {
                "dataset": row["dataset"],
                "learner": row["learner"],
                "kind": NOBODY if row["method"] == "none" else theme.label(row["method"]),
                "line": _line(row["defense"], row["strength"]),
                "recall": row["recall_mean"],
                "error": row["error_mean"],
                **spreads,
            }
        )
    return values
