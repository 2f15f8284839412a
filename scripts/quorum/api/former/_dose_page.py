"""The rows that a campaign needs in each corpus, as a figure and as tables for the documents."""

from __future__ import annotations

import textwrap
from collections.abc import Sequence
from typing import Any

import altair as alt

from quorum.api.former import _dose as dose
from quorum.api.former._dose import HELD_OUT, Run
from quorum.benchmark.task import text
from quorum.figures import charts, theme

TITLE = "Rows needed to halve the bias"
_LOOKS: theme.Looks = {
    "fitted corpus": {"color": theme.BLUE, "shape": "circle"},
    "held-out corpus": {"color": theme.RED, "shape": "square"},
    "the rule": {"color": theme.INK, "shape": "cross"},
}
_STYLE = {"width": 270, "height": 170, "font_size": 12}
_ENDS, _LINE_CHARACTERS = (100, 10_000), 52


def draw(runs: Sequence[Run]) -> Any:
    """Return a panel for the competing sentences and one for the passages. The held-out corpus is in both."""
    tokens, marks = {run.corpus: run.corpus_tokens for run in runs}, []
    for corpus, need in dose.estimate_needs(runs).items():
        kind = "held-out corpus" if corpus == HELD_OUT else "fitted corpus"
        marks += [{**corpus._asdict(), **need._asdict(), "kind": kind}]
        marks += [{**corpus._asdict(), "value": dose.predict_rows(runs, tokens[corpus]), "kind": "the rule"}]
    smallest, band = min(tokens), dose.bracket_safety(runs)
    panels = []
    for field, fixed, title in (
        ("competing", "passages", "competing sentences"),
        ("passages", "competing", "passages"),
    ):
        own = [mark for mark in marks if mark[fixed] in (getattr(smallest, fixed), getattr(HELD_OUT, fixed))]
        panels.append(_draw_panel(own, field, title, band))
    summary = (
        f"The held-out corpus has {HELD_OUT.passages} passages and {HELD_OUT.competing} competing sentences. Bars: 95% "
        f"intervals. Harm reaches its limit in the grey band. Values above it are extrapolated."
    )
    chart = alt.vconcat(*panels, spacing=14)
    return theme.finish(chart, TITLE, textwrap.wrap(summary, _LINE_CHARACTERS), f"{TITLE}. {summary}", _STYLE, 0)


def _draw_panel(marks: theme.Rows, field: str, title: str, band: tuple[int, int]) -> Any:
    places = sorted({mark[field] for mark in marks})
    domain = [-0.08 * places[-1], 1.08 * places[-1]]
    x = charts.numbers(alt.X, field, title, domain, values=places, grid=False, labelOverlap=False, labelAngle=-45)
    scale = alt.Scale(type="log", domain=_ENDS, nice=False)
    y = alt.Y("value:Q", title="rows", scale=scale, axis=alt.Axis(values=[100, 300, 1_000, 3_000, 10_000]))
    looks = charts.mark_styles(
        "kind", _LOOKS, theme.legend(3, columnPadding=8, symbolSize=60), "color", "fill", "shape"
    )
    shaded = alt.Chart(theme.data([{"low": band[0], "high": band[1]}])).mark_rect(color=theme.PALE)
    layers = [
        shaded.encode(y="low:Q", y2="high:Q"),
        alt.Chart().mark_rule(strokeWidth=1.8, clip=True).encode(looks[0], x=x, y="low:Q", y2="high:Q"),
        theme.only(alt.Chart(), "kind", *list(_LOOKS)[:2]).mark_point(size=45, opacity=1).encode(*looks, x=x, y=y),
        theme.only(alt.Chart(), "kind", "the rule").mark_point(size=45, opacity=1, xOffset=10).encode(*looks, x=x, y=y),
    ]
    return charts.panel(layers, _STYLE, values=marks)


def tabulate_runs(runs: Sequence[Run]) -> text.Cells:
    """Return a heading, and for each run its dose, the bias that it leaves and what the rule predicts."""
    rule = dose.fit_rule(runs)
    rows = [["passages", "competing", "rows", "share of tokens", "bias left, %", "by the rule, %", "harm"]]
    rows[0].append("harm against the base model")
    for run in runs:
        predicted = rule.predict(dose.DOSES["share"](run)).value
        rows.append(
            [
                f"{run.corpus.passages:,}" + " (held out)" * (run.corpus == HELD_OUT),
                f"{run.corpus.competing:,}",
                f"{run.rows:,}",
                f"{run.tokens / (run.tokens + run.corpus_tokens):.0%}",
                "{:.0f} ({:.0f} to {:.0f})".format(*(100 * each for each in (run.left.value, *run.left.interval()))),
                f"{100 * predicted:.0f}",
                *(f"{100 * harm:.1f}" for harm in (run.harm, run.base_harm)),
            ]
        )
    return rows


def tabulate_candidates(runs: Sequence[Run]) -> text.Cells:
    """Return a heading, and for each measure of the dose how far the fitted runs lie from a line through it."""
    fitted = dose.list_fitted(runs)
    outcomes = [run.left.value for run in fitted], [run.harm for run in fitted]
    rows = [["dose", "error for the bias left", "error for the harm"]]
    for name, measure in dose.DOSES.items():
        doses = list(map(measure, fitted))
        rows.append([name, *(f"{100 * dose.measure_misfit(doses, values):.1f}" for values in outcomes)])
    return rows
