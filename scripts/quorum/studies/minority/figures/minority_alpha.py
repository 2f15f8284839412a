"""How large must the collective be? Lowest violation that each method reaches against its share of the minority."""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Rows, Style, Tables
from quorum.studies.minority.figures import people

TITLE = "How much of the minority must participate to make the classifier fair?"
BASE, PAPER = people.UNMITIGATED, "paper (its own splits and learner)"
# Marks of one alpha stand side by side, this share of the axis apart.
_STEP = 0.014


def draw(tables: Tables, style: Style) -> Any:
    """Lowest violation over the relabelled rows against the share of the minority that joins (Ben-Dov et al. 2025).

    Tables: minority_alpha, paper_reference; style: width and height of a panel, font_size.
    """
    table = tables["minority_alpha"]
    if table.empty:
        return theme.nothing(TITLE, "The table minority_alpha has no row.", style)
    methods = people.method_looks(table["method"])
    # The same runs as the methods'; mitigations have fewer.
    unmitigated = people.measured(
        table[table["alpha"] == 0].drop_duplicates(["dataset", "learner"]), *people.VIOLATIONS
    )
    paper = _paper_rows(tables["paper_reference"], table)
    values = _rows(table, list(methods)) + theme.rows(unmitigated.assign(kind=BASE)) + paper
    entries = dict(methods)
    if len(unmitigated):
        entries[BASE] = {"color": theme.GREY, "shape": theme.LINE}
    if paper:
        entries[PAPER] = {"color": theme.INK, "shape": "square", "fill": "white"}
    colour, fill, shape = charts.mark_styles(
        "kind", entries, theme.legend(symbolStrokeWidth=1.8), "color", "fill", "shape"
    )
    dash = charts.dashes("kind", entries)
    last = float(table["alpha"].max()) or 1.0
    tooltip = [
        *charts.tooltips(kind="method"),
        *charts.tooltips(".0%", alpha="share of the minority"),
        *charts.tooltips(".2%", value="violation", low="one SD below", high="one SD above"),
        *charts.tooltips(",d", flips="relabelled rows"),
        *charts.tooltips(".1%", error="error at the lowest EqOd"),
    ]

    def panel(dataset: str, learner: str, measure: str, first: bool, lowest: bool) -> Any:
        of_measure = [row for row in values if row["dataset"] == dataset and row["measure"] == measure]
        shown = [row for row in of_measure if row["learner"] in (learner, None)]
        joined = ["share of the minority", "that participates (\u03b1)"] if lowest else None
        ends = [-0.06 * last, 1.06 * last]
        x = charts.numbers(alt.X, "x", joined, ends, labels=lowest, grid=False, **people.SHARES)
        # One scale for all learners of a data set, so that they can be compared.
        ends = [0, people.top(of_measure, "value", "high")]
        title = f"lowest {people.VIOLATIONS[measure]}" if first else None
        y = charts.numbers(alt.Y, "value", title, ends, minExtent=38, **people.SHARES)
        chart = alt.Chart()
        base, others = theme.only(chart, "kind", BASE), theme.only(chart, "kind", *methods)
        layers = [
            base.mark_rect(color=theme.GREY, opacity=0.16).encode(y=alt.Y("low:Q"), y2="high:Q"),
            base.mark_rule(strokeWidth=1.6).encode(colour, y=y),
            others.mark_rule(strokeWidth=1.2).encode(colour, x=x, y=alt.Y("low:Q"), y2="high:Q"),
            others.mark_line(strokeWidth=1.7).encode(colour, dash, x=x, y=y),
            *(
                theme.only(chart, "kind", *kinds)
                .mark_point(size=size, opacity=1, strokeWidth=width)
                .encode(colour, fill, shape, x=x, y=y, tooltip=tooltip)
                for kinds, size, width in ((methods, 42, 1.2), ([PAPER], 80, 1.4))
            ),
        ]
        return layers, shown

    chart, width = people.by_dataset(table, tuple(people.VIOLATIONS), panel, style)
    subtitle = [
        "Lowest violation over all numbers of relabelled rows. The number is selected on the test set, so the value "
        f"is optimistic; {people.learner_words(table)}, {people.runs_words(table)}.",
        f"{people.sd_words(table, 'Bars and grey band')}Marks for the same \u03b1 are offset. EqOd (equalized odds): "
        "mean gap in true and false positive rates. SP (statistical parity): gap in positive predictions. Each "
        "dataset has its own scale.",
    ]
    if paper:
        subtitle.append("Hollow: the paper's EqOd before any action and at \u03b1 = 30%, with other preprocessing.")
    largest = table[table["alpha"] == table.groupby(["dataset", "learner"])["alpha"].transform("max")]
    description = f"{TITLE} Lowest EqOd violation at the largest share: " + "; ".join(
        f"{theme.dataset(row['dataset'])}, {theme.label(row['learner'])}, {theme.label(row['method'])} at "
        f"{theme.percent(row['alpha'])}: {theme.percent(row['eqod_mean'], 1)}"
        for row in theme.rows(largest)
    )
    return theme.finish(chart, TITLE, subtitle, description, style, width)


def _rows(table: pd.DataFrame, order: list[str]) -> Rows:
    """One row per measure, method and alpha: the lowest of each violation, and how many rows were relabelled for it."""
    table = table.assign(sp_mean=table["best_sp_mean"], sp_sd=table["best_sp_sd"]).sort_values("alpha")
    values = people.measured(table, *people.VIOLATIONS)
    eqod, places = values["measure"] == "eqod", values["kind"].map(order.index) - (len(order) - 1) / 2
    return theme.rows(
        values.assign(
            x=values["alpha"] + _STEP * (float(table["alpha"].max()) or 1.0) * places,
            flips=values["flips_at_best"].where(eqod, values["flips_at_best_sp"]),
            error=values["error"].where(eqod),
        )
    )


def _paper_rows(reference: pd.DataFrame, table: pd.DataFrame) -> Rows:
    """The paper's violation, where it lies within the sweep; its learner is not known, so it stands beside each."""
    last = float(table["alpha"].max())
    return [
        {**number, "learner": None, "measure": "eqod", "kind": PAPER, "x": number["alpha"]}
        for number in people.minority_paper(reference, "eqod", table)
        if number["alpha"] <= last
    ]
