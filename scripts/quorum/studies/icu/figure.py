"""The figure of the ICU study: the gap between the groups and the missed events, by the share of members."""

from __future__ import annotations

from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Looks, Style, Tables
from quorum.studies.minority.learners import BLIND

TITLE = "How many patients must act to repair an injected bias in a risk model?"
METRICS = {"eqod": "EqOd violation", "missed_affected": "missed events, affected group"}
WITHOUT_MEMBERS = ("true_labels", "no_action")


def _draw_panel(table: pd.DataFrame, metric: str, looks: Looks, top: float, heading: str, style: Style) -> Any:
    """table: the rows of one learner."""
    own = table[table["metric"] == metric]
    acted = own[~own["method"].isin(WITHOUT_MEMBERS)]
    start = own[own["method"] == "no_action"]
    lines = pd.concat([acted, *(start.assign(method=method) for method in acted["method"].unique())])
    rows = theme.rows(lines[["alpha", "value", "low", "high"]].assign(action=lines["method"].map(theme.label)))
    colour, shape = charts.mark_styles("action", looks, theme.legend(), "color", "shape")
    x = charts.shares(alt.X, "alpha", "members, share of the affected group")
    y = charts.numbers(alt.Y, "value", METRICS[metric], [0, top], format="~f" if metric == "eqod" else charts.PERCENT)
    true = table[table["method"] == "true_labels"]
    references = ((metric, [6, 3]), (f"{metric}_chance", [1, 3]))
    layers = [
        alt.Chart(theme.data(true.loc[true["metric"] == name, ["value"]].to_dict("records")))
        .mark_rule(color=theme.GREY, strokeDash=dash)
        .encode(y=y)
        for name, dash in references
        if (true["metric"] == name).any()
    ]
    tooltip = [*charts.tooltips(action=""), *charts.tooltips(".3f", alpha="", value="", low="", high="")]
    layers += [
        alt.Chart().mark_rule(strokeWidth=4, opacity=0.35, clip=True).encode(colour, x=x, y="low:Q", y2="high:Q"),
        alt.Chart().mark_line(strokeWidth=1.5).encode(colour, x=x, y=y, strokeDash=charts.dashes("action", looks)),
        alt.Chart().mark_point(size=45, filled=True, opacity=1).encode(colour, shape, x=x, y=y, tooltip=tooltip),
    ]
    return charts.panel(layers, style, heading=heading, values=rows)


def draw(tables: Tables, style: Style) -> Any:
    """Draw the table icu, with a column of panels per learner. Style: the size of a panel, and font_size."""
    table = tables["icu"]
    acted = table[~table["method"].isin(WITHOUT_MEMBERS)]
    if acted.empty:
        return theme.nothing(TITLE, "The table icu has no row in which members act.", style)
    looks = charts.distinct([theme.label(method) for method in acted["method"].unique()])
    learners = {name: table[table["learner"] == name] for name in acted["learner"].unique()}
    lines = []
    for metric in METRICS:
        drawn = table[table["learner"].isin(learners) & table["metric"].isin([metric, f"{metric}_chance"])]
        top = 1.05 * float(drawn[["value", "high"]].max().max())
        panels = [
            _draw_panel(own, metric, looks, top, f"{theme.label(name)} (splits: {own['n_runs'].max()})", style)
            for name, own in learners.items()
        ]
        lines.append(alt.hconcat(*panels, spacing=20))
    first = table.iloc[0]
    subtitle = [
        f"The bias is injected: {theme.percent(first['injected_share'])} of the affected group's events are missing "
        f"from the training labels. Group: {first['affected_group']}. Event: {first['event']}.",
        "Dashed grey: with true labels. Dotted grey: the chance level of EqOd. Bars: 95% intervals over splits.",
        f"Data: {first['data']}.",
    ]
    if any(name.startswith(BLIND) for name in learners):
        subtitle.insert(2, "The blind learner is a control: it does not get the group as a feature.")
    largest = theme.rows(acted[(acted["metric"] == "eqod") & (acted["alpha"] == acted["alpha"].max())])
    values = "; ".join(
        f"{theme.label(row['learner'])}, {theme.label(row['method'])}: {row['value']:.3f}" for row in largest
    )
    description = f"{TITLE} EqOd violation with the largest collective: {values}."
    return theme.finish(alt.vconcat(*lines), TITLE, subtitle, description, style, len(learners) * (style["width"] + 60))
