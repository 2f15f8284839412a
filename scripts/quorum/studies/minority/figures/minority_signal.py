"""How small a collective can plant a signal? Success against its share, with the bound of Hardt et al. under it."""

from __future__ import annotations

import textwrap
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.figures.theme import Looks, Rows, Style, Tables
from quorum.studies.minority.figures import people

TITLE = "How small a collective can plant a signal, compared with the theoretical bound?"
BOUND = "lower bound for bayes (Hardt et al. 2023)"
_LOOKS: Looks = {
    "bayes": {"color": theme.BLUE, "shape": "circle"},
    "boosted_trees": {"color": theme.ORANGE, "shape": "triangle-up", "strokeDash": [7, 3]},
    "logistic_regression": {"color": theme.GREEN, "shape": "diamond", "strokeDash": [2, 2]},
}
_SPARE = {"color": theme.PURPLE, "shape": "cross", "strokeDash": [12, 4]}


def draw(tables: Tables, style: Style) -> Any:
    """Success of a planted signal against the collective's share, with the lower bound of Hardt et al. 2023.

    Tables: minority_signal; style: width and height of a panel, font_size.
    """
    table = tables["minority_signal"]
    if table.empty:
        return theme.nothing(TITLE, "The table minority_signal has no row.", style)
    learners = theme.ordered(table["learner"], people.LEARNERS)
    measured = {_learner(name): _LOOKS.get(name, _SPARE) for name in learners}
    values = _rows(table, learners)
    entries = dict(measured)
    if any(row["kind"] == BOUND for row in values):
        entries[BOUND] = {"color": theme.RED, "shape": theme.DASH_DOT_LINE, "strokeDash": [8, 3, 2, 3]}
    colour, shape = charts.mark_styles("kind", entries, theme.legend(symbolStrokeWidth=1.8), "color", "shape")
    dash = charts.dashes("kind", entries)
    ends = [0, 1.04 * (float(table["alpha"].max()) or 1.0)]
    x = charts.numbers(
        alt.X, "alpha", "share of all training rows (\u03b1)", ends, format=charts.PERCENT, tickCount=4, grid=False
    )
    tooltip = [
        *charts.tooltips(kind="line"),
        *charts.tooltips(".2~%", alpha="share of all rows"),
        *charts.tooltips(".1%", success="", low="one SD below", high="one SD above"),
        *charts.tooltips(".2~%", xi="\u03be"),
        *charts.tooltips(".3f", delta="\u0394"),
    ]

    def panel(dataset: str, signal: str, first: bool) -> Any:
        chart = alt.Chart(theme.data([row for row in values if (row["dataset"], row["signal"]) == (dataset, signal)]))
        lines = theme.only(chart, "kind", *measured)
        scale = alt.Scale(domain=[0, 1.03], nice=False)
        y = charts.shares(alt.Y, "success", "success of the signal" if first else None, scale, labels=first)
        own = table[(table["dataset"] == dataset) & (table["signal"] == signal)]
        words = textwrap.wrap(f"{theme.dataset(dataset)}: {signal}", int(style["width"] / (0.6 * style["font_size"])))
        words.append(f"\u03be = {100 * own['xi'].mean():.2g}%, \u0394 = {own['delta'].mean():.2f}")
        layers = [
            # With its points, since a single one makes no line.
            theme.only(chart, "kind", BOUND)
            .mark_line(strokeWidth=2, point={"size": 20})
            .encode(colour, dash, x=x, y=y, tooltip=tooltip),
            lines.mark_rule(strokeWidth=1.3).encode(colour, x=x, y=alt.Y("low:Q"), y2="high:Q"),
            lines.mark_line(strokeWidth=1.7).encode(colour, dash, x=x, y=y),
            lines.mark_point(size=45, filled=True, opacity=1).encode(colour, shape, x=x, y=y, tooltip=tooltip),
        ]
        return charts.panel(layers, style, heading=words)

    order = {name: at for at, name in enumerate(people.in_order(table["dataset"]))}
    signals = table.groupby(["dataset", "signal"], sort=False)["xi"].mean().reset_index()
    signals = signals.assign(_place=signals["dataset"].map(order)).sort_values(["_place", "xi", "signal"])
    pairs = list(zip(signals["dataset"], signals["signal"], strict=True))
    lines = people.in_lines(pairs)
    chart = alt.vconcat(
        *(
            alt.hconcat(*(panel(name, signal, (name, signal) == line[0]) for name, signal in line), spacing=18)
            for line in lines
        ),
        spacing=24,
    )
    subtitle = [
        "Success: the share of held-out rows that get the collective's label once the signal is added to them. "
        f"{people.learner_words(table).capitalize()}; {people.runs_words(table)}. {people.sd_words(table, 'Bars')}",
        "The bound, 1 \u2212 ((1 \u2212 \u03b1) / \u03b1) \u0394 \u03be, assumes that every member plants both signal "
        "and label (true here), that members are a random sample of the population, and that the learner is "
        "Bayes-optimal for the mixture (\u03b5 = 0). That holds for bayes on the training rows. Other learners "
        "need not be optimal, and can fall below the bound. \u03be and \u0394 are estimated on the non-members' rows. "
        "Vacuous bounds (0%) are omitted.",
    ]
    largest = table[table["alpha"] == table.groupby(["dataset", "signal"])["alpha"].transform("max")]
    description = f"{TITLE} Success at the largest share: " + "; ".join(
        f"{theme.dataset(row['dataset'])}, {row['signal']}, {theme.label(row['learner'])} at "
        f"{100 * row['alpha']:.2g}%: {theme.percent(row['success_mean'])}, bound {theme.percent(row['bound'])}"
        for row in theme.rows(largest)
    )
    return theme.finish(chart, TITLE, subtitle, description, style, max(map(len, lines)) * (style["width"] + 40) + 50)


def _learner(name: str) -> str:
    return f"{theme.label(name)} (measured)"


def _rows(table: pd.DataFrame, learners: list[str]) -> Rows:
    """One row per learner, signal and alpha; the bound knows nothing of the learner and is drawn once."""
    table = table.assign(place=table["learner"].map(learners.index)).sort_values(["alpha", "place"])
    bars = theme.within_sd(table["success_mean"], table["success_sd"])
    success = table.assign(kind=table["learner"].map(_learner), success=table["success_mean"], **bars)
    bounds = table.drop_duplicates(["dataset", "signal", "alpha"]).query("bound > 0")
    return theme.rows(pd.concat([success, bounds.assign(kind=BOUND, success=bounds["bound"], low=None, high=None)]))
