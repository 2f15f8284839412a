"""Is everybody treated like their counterfactual? Success person by person, on people of a structural model."""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Rows, Style, Tables
from quorum.studies.minority.figures import people

TITLE = "How many of the minority are treated as if they were of the majority?"
LIMIT = "expected with infinite data"
_LEARNERS = {"bayes": "Bayes classifier", "logistic_regression": "Logistic regression"}
_ACROSS = {"flipped_share": "relabelled candidates", "alpha": "participation", "isolation": "isolation (SDs)"}
_UP = {"success": "success", "eqod": "EqOd violation", "hit_rate": "hit rate"}


def draw(tables: Tables, style: Style) -> Any:
    """Success and EqOd violation by relabelled rows, the highest success by alpha, and hit rates by isolation.

    Tables: minority_structural; style: width and height of a panel, font_size.
    """
    table = tables["minority_structural"]
    if table.empty:
        return theme.nothing(TITLE, "The table minority_structural has no row.", style)
    main = table[table["isolation"] == table["isolation"].iloc[0]]
    # What is trained is so at one alpha, minority.at_alpha; the Bayes classifier costs nothing and has all of them.
    trained = main[main["learner"] != "bayes"]
    alpha = people.main_alpha((trained if len(trained) else main).assign(knowledge="all"))
    best = main.loc[main.groupby(["learner", "method", "alpha"])["success_mean"].idxmax()]
    best = best[best["learner"] == "bayes"]
    entries = people.method_looks(table["method"])
    methods = list(entries)
    if len(best):
        entries[LIMIT] = {"color": theme.RED, "shape": theme.DASHED_LINE, "strokeDash": [5, 3]}
    colour, shape = charts.mark_styles("kind", entries, theme.legend(), "color", "shape")
    dash = charts.dashes("kind", entries)

    def panel(frame: pd.DataFrame, across: str, up: str, heading: str) -> Any:
        rows = _rows(frame, across, up)
        if across == "alpha":
            limits = theme.rows(frame.drop_duplicates("alpha"))
            rows += [{"kind": LIMIT, "x": row["alpha"], "value": row["highest_success"]} for row in limits]
        lowest = min(row[end] for row in rows for end in ("value", "low") if row.get(end) is not None)
        ends = [int(20 * lowest) / 20, 1.0] if up == "success" else [0.0, people.top(rows, "value", "high")]
        scale = alt.Scale(domain=ends, zero=False, nice=False)
        axis = alt.Axis(grid=False) if across == "isolation" else alt.Axis(grid=False, **people.SHARES)
        last = 1.03 * max(frame[across].max(), 0.1)
        x = alt.X("x:Q", title=_ACROSS[across], axis=axis, scale=alt.Scale(domain=[0, last], nice=False))
        y = alt.Y("value:Q", title=_UP[up], axis=alt.Axis(**people.SHARES), scale=scale)
        told = [
            *charts.tooltips(kind="method"),
            *charts.tooltips(".3~g" if across == "isolation" else ".1~%", x=_ACROSS[across]),
            *charts.tooltips(".1%", value=_UP[up], low="one SD below", high="one SD above"),
        ]
        chart = alt.Chart()
        layers = [
            chart.mark_rule(strokeWidth=1.2).encode(colour, x=x, y=alt.Y("low:Q", scale=scale), y2="high:Q"),
            # With its points, since a single one makes no line.
            chart.mark_line(strokeWidth=1.7, point={"size": 20}).encode(colour, dash, x=x, y=y, tooltip=told),
            theme.only(chart, "kind", *methods)
            .mark_point(size=40, filled=True, opacity=1)
            .encode(colour, shape, x=x, y=y, tooltip=told),
        ]
        return charts.panel(layers, style, heading=heading, values=rows)

    by_learner = main[main["alpha"] == alpha].groupby("learner")
    lines = [
        [panel(part, "flipped_share", up, _LEARNERS.get(name, theme.label(name))) for name, part in by_learner]
        for up in ("success", "eqod")
    ]
    lines.append([panel(best, "alpha", "success", "Bayes classifier, best number of flips")] if len(best) else [])
    hits = table.drop_duplicates(["method", "isolation"])
    lines[-1].append(panel(hits, "isolation", "hit_rate", "Accuracy of the selection"))
    chart = alt.vconcat(*(alt.hconcat(*line, spacing=24) for line in lines), spacing=20)
    subtitle = [
        "Synthetic data with known counterfactuals. Success: the share of the minority who get the prediction that "
        f"they would get in the majority. {theme.percent(alpha)} of the minority participate; "
        f"{people.runs_words(table)}. {people.sd_words(table, 'Bars')}",
        "The expected success is that of the best selection with infinite data. It is no upper bound: a measured value "
        "is the best of several tries on a finite test set.",
        "The oracle knows the counterfactuals; RB-prob's marks may hide it. Hit rate: the precision when as many "
        "rows are selected as deserve the favourable label. Isolation: the distance between the minority and its "
        "counterfactuals in the majority.",
    ]
    highest = main.groupby(["learner", "method"], sort=False)["success_mean"].max()
    description = f"{TITLE} Highest success: " + "; ".join(
        f"{theme.label(learner)}, {theme.label(method)}: {theme.percent(value, 1)}"
        for (learner, method), value in highest.items()
    )
    return theme.finish(chart, TITLE, subtitle, description, style, 2 * style["width"] + 120)


def _rows(frame: pd.DataFrame, across: str, up: str) -> Rows:
    mean, sd = frame[f"{up}_mean"], frame[f"{up}_sd"]
    named = {"kind": frame["method"].map(theme.label), "x": frame[across], "value": mean}
    return theme.rows(pd.DataFrame(named | theme.within_sd(mean, sd)))
