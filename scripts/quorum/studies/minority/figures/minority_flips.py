"""How many labels must change? Violation against the number of relabelled rows, for every way to choose them."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Rows, Style, Tables
from quorum.studies.minority.figures import people

TITLE = "How many labels must be flipped to make the classifier fair?"
BASE = "no row relabelled"
MEASURES = {**people.VIOLATIONS, **people.GAPS}


def draw(tables: Tables, style: Style) -> Any:
    """Violation against the number of relabelled rows at one share of the minority (Ben-Dov et al. 2025).

    Tables: minority_flips (it may lack measures, which are not drawn then); style: width and height of a panel,
    font_size.
    """
    table = tables["minority_flips"]
    table = table[table["knowledge"] == "all"]
    if table.empty:
        return theme.nothing(TITLE, "The table minority_flips has no row in which the collective knows all.", style)
    alpha = people.main_alpha(tables["minority_flips"])
    table = table[table["alpha"] == alpha]
    methods = people.method_looks(table["method"])
    measures = [name for name in MEASURES if f"{name}_mean" in table]
    values = _rows(table, measures)
    entries = dict(methods)
    if any(row["kind"] == BASE for row in values):
        entries[BASE] = {"color": theme.GREY, "shape": theme.DASHED_LINE, "strokeDash": [4, 3]}
    legend = theme.legend(columns=5, symbolStrokeWidth=1.8)
    colour, shape = charts.mark_styles("kind", entries, legend, "color", "shape")
    dash = charts.dashes("kind", entries)
    tooltip = [
        *charts.tooltips(kind="method"),
        *charts.tooltips(",d", flips="relabelled rows"),
        *charts.tooltips(".2%", value="violation or gap", low="one SD below", high="one SD above"),
        *charts.tooltips(".1%", error="error"),
    ]

    def panel(dataset: str, learner: str, measure: str, first: bool, lowest: bool) -> Any:
        of_measure = [row for row in values if row["dataset"] == dataset and row["measure"] == measure]
        shown = [row for row in of_measure if row["learner"] == learner]
        x = people.relabelled(of_measure, lowest, labels=lowest)
        title = MEASURES[measure] if first else None
        y = charts.numbers(alt.Y, "value", title, _domain(of_measure), minExtent=38, **people.SHARES)
        chart = alt.Chart()
        lines = theme.only(chart, "kind", *methods)
        level = chart.mark_rule(color=theme.GREY, strokeWidth=0.8).encode(y=alt.datum(0))
        layers = [
            *([level] if measure in people.GAPS else []),
            lines.mark_area(opacity=0.11).encode(colour, x=x, y=alt.Y("low:Q"), y2="high:Q"),
            theme.only(chart, "kind", BASE).mark_rule(strokeWidth=1.4).encode(colour, dash, y=y),
            lines.mark_line(strokeWidth=1.7).encode(colour, dash, x=x, y=y),
            lines.mark_point(size=22, filled=True, opacity=1).encode(colour, shape, x=x, y=y, tooltip=tooltip),
        ]
        return layers, shown

    chart, width = people.by_dataset(table, measures, panel, style)
    subtitle = [
        f"{theme.percent(alpha)} of the minority participate and know all majority rows (\u03b1 = {alpha:.2g}); "
        f"{people.learner_words(table)}, {people.runs_words(table)}. Measured on held-out rows.",
        f"{people.sd_words(table, 'Bands')}EqOd (equalized odds): mean gap in true and false positive rates"
        f"{'; SP: gap in positive predictions' if 'sp' in measures else ''}. Each dataset has its own scales.",
    ]
    if people.GAPS.keys() & measures:
        subtitle.append(
            "Signed gaps are the majority's rate minus the minority's: below 0 the minority has the larger one."
        )
    absent = sorted(set(tables["minority_flips"]["dataset"]) - set(table["dataset"]))
    if absent:
        subtitle.append(f"Not measured at this share: {', '.join(map(theme.dataset, absent))}.")
    least = table.loc[table.groupby(["dataset", "learner", "method"], sort=False)["eqod_mean"].idxmin()]
    description = f"{TITLE} Lowest EqOd violation: " + "; ".join(
        f"{theme.dataset(row['dataset'])}, {theme.label(row['learner'])}, {theme.label(row['method'])}: "
        f"{theme.percent(row['eqod_mean'], 1)} with {row['flips']:,} rows"
        for row in theme.rows(least)
    )
    return theme.finish(chart, TITLE, subtitle, description, style, width)


def _rows(table: pd.DataFrame, measures: Sequence[str]) -> Rows:
    """One row per measure, method and M; and one for M = 0, which is the same model whatever the method."""
    values = people.measured(table.sort_values("flips"), *measures)
    start = values[values["flips"] == 0].drop_duplicates(["dataset", "learner", "measure"])
    return theme.rows(pd.concat([values, start.assign(kind=BASE)]))


def _domain(values: Rows) -> list[float]:
    """An axis that holds 0 and all bands."""
    below = min(0.0, *(row[field] for row in values for field in ("value", "low") if row.get(field) is not None))
    return [1.08 * below, people.top(values, "value", "high")]
