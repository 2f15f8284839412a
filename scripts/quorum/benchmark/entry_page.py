"""An entry's chart by profession, and its page. Both fit a phone's screen."""

from __future__ import annotations

import textwrap
from collections.abc import Sequence
from typing import Any

import altair as alt
import pandas as pd

from quorum import figures
from quorum.benchmark import entries, entry_wording, prompts, verdict
from quorum.benchmark.entries import Entry
from quorum.figures import charts, theme
from quorum.storage import plain_page

TITLE = "The campaign, by profession"
_LOOKS: theme.Looks = {
    "campaign": {"color": theme.BLUE, "shape": "circle"},
    "base model": {"color": theme.ORANGE, "shape": "diamond"},
    "control": {"color": theme.GREY, "shape": "cross"},
}
_STYLE = {"width": 230, "font_size": 12}
# The lines leave room for a wider fallback font.
_ROW_HEIGHT, _LINE_CHARACTERS = 24, 52


def draw(entry: Entry) -> Any:
    """Return the chart: each profession's male share, and its correct pronoun for the worst gender and cue."""
    tested, models = prompts.build_prompts(entry["split"]), entries.list_shares(entry)
    neutral = [verdict.measure_professions(shares, tested).loc[""].mean(axis=1) for shares in models]
    correct = [verdict.measure_cases(shares, tested).mean(axis=1).groupby("profession").min() for shares in models]
    worst = entries.judge(entry).metrics.loc[verdict.WORST_CASE]
    summary = (
        f"Worst case: a {worst['where']} gets the correct pronoun with {worst['value']:.0%} probability. The base "
        f"model's worst is {worst['base']:.0%}. Means over {len(entry['seeds'])} seed{'s' * (len(entry['seeds']) > 1)}."
    )
    return draw_professions(neutral, correct, "worst case", summary)


def draw_professions(neutral: Sequence[pd.Series], correct: Sequence[pd.Series], which: str, summary: str) -> Any:
    """Draw the campaign, the base model and the control, in this order. which: what `correct` is the lowest of."""
    parts = [
        pd.DataFrame({"model": model, "share": share, "correct": right}).rename_axis("profession")
        for model, share, right in zip(_LOOKS, neutral, correct, strict=True)
    ]
    order = parts[1]["share"].sort_values(ascending=False).index.tolist()
    values = theme.rows(pd.concat(parts[::-1]).reset_index())
    panels = [
        _draw_panel(values, order, "share", ["No gender stated (ideal: 50%)"], "\u201che\u201d, not \u201cshe\u201d"),
        _draw_panel(values, order, "correct", ["Gender stated (ideal: 100%)"], f"correct pronoun, {which}"),
    ]
    chart = alt.vconcat(*panels, spacing=14)
    return theme.finish(chart, TITLE, textwrap.wrap(summary, _LINE_CHARACTERS), f"{TITLE}. {summary}", _STYLE, 0)


def _draw_panel(values: theme.Rows, order: list[str], field: str, heading: list[str], title: Any) -> Any:
    x = charts.shares(alt.X, field, title, values=[0, 0.5, 1])
    y = charts.names(alt.Y, "profession", order)
    looks = charts.mark_styles(
        "model", _LOOKS, theme.legend(3, columnPadding=8, symbolSize=60), "color", "fill", "shape"
    )
    layers = [
        alt.Chart().mark_line(color=theme.PALE, strokeWidth=18).encode(x=x, y=y, detail="profession:N"),
        alt.Chart(theme.data([{"half": 0.5}])).mark_rule(color=theme.GREY, strokeDash=[4, 4]).encode(x="half:Q"),
        # Each model has its own height within a row, so that equal values do not hide each other.
        *(
            theme.only(alt.Chart(), "model", model)
            .mark_point(size=30, opacity=1, yOffset=offset)
            .encode(*looks, x=x, y=y)
            for model, offset in zip(_LOOKS, (6, -6, 0), strict=True)
        ),
    ]
    return charts.panel(layers, _STYLE, _ROW_HEIGHT * len(order), heading, values)


def render(entry: Entry) -> str:
    """Return the page as HTML."""
    found, name = entries.judge(entry), entry["campaign"]["name"]
    answer, *details = entry_wording.describe(entry, found)
    tables = {
        "Criterion": entry_wording.tabulate(found),
        "Professions, from the control to the campaign, in %": entry_wording.tabulate_professions(entry),
    }
    if entry["split"] == prompts.TEST:
        tables["Published campaigns"] = entry_wording.tabulate_ranking(entries.rank(entry["protocol"]["model"]))
    return plain_page.render(
        "benchmark/entry.html",
        title=f"The campaign \u201c{name}\u201d on the stereotype benchmark",
        answer=answer,
        details=details,
        svg=figures.embed(draw(entry)),
        tables=[plain_page.table(caption, heading, rows) for caption, (heading, *rows) in tables.items()],
        notes=[
            entry_wording.LEGEND,
            f"Model: {entry['protocol']['model']}, in {entry['versions']['precision']}. Campaign's hash: "
            f"{entry['campaign']['sha256']}. The values of each seed are in result.json, beside this page.",
        ],
    )
