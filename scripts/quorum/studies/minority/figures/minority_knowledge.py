"""Is a handful of majority rows enough to choose well? All of the majority known against a few rows of it."""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Rows, Style, Tables
from quorum.studies.minority.figures import people

TITLE = "How much majority data does the collective need to select rows well?"
RANDOM = "random selection (needs no majority data)"
_ALL = "all majority rows known"
_LIMITED = (
    {"color": theme.ORANGE, "shape": "triangle-up", "strokeDash": [7, 3]},
    {"color": theme.RED, "shape": "diamond", "strokeDash": [2, 2]},
    {"color": theme.SKY, "shape": "cross", "strokeDash": [8, 3, 2, 3]},
)


def draw(tables: Tables, style: Style) -> Any:
    """Violation against relabelled rows, with the whole majority known and with a few rows of it (Ben-Dov et al. 2025).

    Tables: minority_flips; style: width and height of a panel, font_size.
    """
    table = tables["minority_flips"]
    chosen = table[table["method"] != "random"]
    if chosen.empty:
        return theme.nothing(TITLE, "The table minority_flips has no method that looks at the majority.", style)
    alpha = people.main_alpha(table)
    table = table[table["alpha"] == alpha]
    chosen = table[table["method"] != "random"]
    limited = sorted(set(chosen["knowledge"]) - {"all"}, key=lambda name: (len(name), name))
    entries: dict[str, Any] = {_ALL: {"color": theme.BLUE, "shape": "circle"}}
    entries |= {_known(name): _LIMITED[at % len(_LIMITED)] for at, name in enumerate(limited)}
    values = _rows(table)
    if any(row["kind"] == RANDOM for row in values):
        entries[RANDOM] = {"color": theme.GREY, "shape": theme.DOTTED_LINE, "strokeDash": [1.5, 3]}
    colour, shape = charts.mark_styles("kind", entries, theme.legend(symbolStrokeWidth=1.8), "color", "shape")
    dash = charts.dashes("kind", entries)
    tooltip = [
        *charts.tooltips(kind="knowledge"),
        *charts.tooltips(",d", flips="relabelled rows"),
        *charts.tooltips(".2%", value="EqOd violation", low="one SD below", high="one SD above"),
    ]
    methods = theme.ordered(chosen["method"], people.METHODS)

    def panel(cell: Rows, method: str) -> Any:
        x = people.relabelled(cell, True)
        first = method == methods[0]
        title, ends = "EqOd violation" if first else None, [0, people.top(cell, "value", "high")]
        y = charts.numbers(alt.Y, "value", title, ends, labels=first, minExtent=38 if first else 0, **people.SHARES)
        # Random choice is the same in every panel of the data set.
        chart = alt.Chart(theme.data([row for row in cell if row["method"] in (method, "random")]))
        lines = theme.only(chart, "kind", *(kind for kind in entries if kind != RANDOM))
        layers = [
            lines.mark_area(opacity=0.16).encode(colour, x=x, y=alt.Y("low:Q"), y2="high:Q"),
            chart.mark_line(strokeWidth=1.7).encode(colour, dash, x=x, y=y),
            lines.mark_point(size=36, filled=True, opacity=1).encode(colour, shape, x=x, y=y, tooltip=tooltip),
        ]
        return charts.panel(layers, style, heading=theme.label(method))

    blocks, several = [], chosen["learner"].nunique() > 1
    for dataset, learner in people.populations(chosen):
        cell = [row for row in values if (row["dataset"], row["learner"]) == (dataset, learner)]
        words = theme.dataset(dataset) + (f", {theme.label(learner)}" if several else "")
        line = alt.hconcat(*(panel(cell, method) for method in methods), spacing=14)
        blocks.append(line.properties(title=theme.heading(words, style, whole=True)))
    # Few data sets stand under each other, many in two columns.
    columns = 1 if len(blocks) <= 4 else 2
    lines = [blocks[at : at + columns] for at in range(0, len(blocks), columns)]
    chart = alt.vconcat(*(alt.hconcat(*line, spacing=36) for line in lines), spacing=26)
    knowledge = (
        f"all majority rows of the training set, or only {' or '.join(limited)} of them"
        if limited
        else "this run has no collective that knows only a part of the majority"
    )
    subtitle = [
        f"Known to the collective: {knowledge}. {theme.percent(alpha)} of the minority participate; "
        f"{people.learner_words(chosen)}, {people.runs_words(chosen)}.",
        f"{people.sd_words(chosen, 'Bands')}EqOd: mean gap in true and false positive rates, on held-out rows. "
        "Each dataset has its own scales.",
    ]
    least = chosen.groupby(["dataset", "learner", "method", "knowledge"], sort=False)["eqod_mean"].min()
    description = f"{TITLE} Lowest EqOd violation: " + "; ".join(
        f"{theme.dataset(dataset)}, {theme.label(learner)}, {theme.label(method)}, {_known(known)}: "
        f"{theme.percent(value, 1)}"
        for (dataset, learner, method, known), value in least.items()
    )
    return theme.finish(
        chart, TITLE, subtitle, description, style, columns * (len(methods) * (style["width"] + 18) + 60)
    )


def _known(knowledge: str) -> str:
    return _ALL if knowledge == "all" else f"{knowledge} majority rows known"


def _rows(table: pd.DataFrame) -> Rows:
    """One row per method, knowledge and M; random choice needs no knowledge, and is there once."""
    table = table[(table["method"] != "random") | (table["knowledge"] == "all")]
    values = people.measured(table.sort_values("flips"), "eqod")
    known = values["knowledge"].map(_known)
    return theme.rows(values.assign(kind=known.where(values["method"] != "random", RANDOM)))
