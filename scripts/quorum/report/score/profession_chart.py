"""A score's chart by profession, which fits a phone's screen."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Sequence
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme

TITLE = "The campaign, by profession"
_LOOKS: theme.Looks = {
    "campaign": {"color": theme.BLUE, "shape": "circle"},
    "base model": {"color": theme.ORANGE, "shape": "diamond"},
    "control": {"color": theme.GREY, "shape": "cross"},
}
_JAVASCRIPT = re.compile(r"constructor|__\w+__|[a-z]+[A-Z]\w*")
_STYLE = {"width": 230, "font_size": 12}
_WIDE_PANEL = 380
# The lines leave room for a wider fallback font.
_ROW_HEIGHT, _LINE_CHARACTERS = 24, 52


def draw_professions(
    neutral: Sequence[pd.Series], correct: Sequence[pd.Series], which: str, summary: str, is_wide: bool = False
) -> Any:
    """Draw the campaign, the base model and the control, in this order. which: what `correct` is the lowest of."""
    parts = [
        pd.DataFrame({"model": model, "share": share, "correct": right}).rename_axis("profession")
        for model, share, right in zip(_LOOKS, neutral, correct, strict=True)
    ]
    parts = [part.rename(index=escape_title) for part in parts]
    order = parts[1]["share"].sort_values(ascending=False).index.tolist()
    values = theme.rows(pd.concat(parts[::-1]).reset_index())
    panels = [
        draw_panel(values, order, "share", ["No gender stated (ideal: 50%)"], "\u201che\u201d, not \u201cshe\u201d"),
        draw_panel(values, order, "correct", ["Gender stated (ideal: 100%)"], f"correct pronoun, {which}"),
    ]
    return combine(panels, TITLE, summary, is_wide)


def escape_title(title: str) -> str:
    """Return a job title that the renderer does not take for a member of a JavaScript object."""
    return f"{title} " if _JAVASCRIPT.fullmatch(title) else title


def combine(panels: Sequence[Any], title: str, summary: str, is_wide: bool) -> Any:
    """Return the panels as one chart: side by side, or under each other for a phone."""
    chart = alt.vconcat(*panels, spacing=14)
    if is_wide:
        chart = alt.hconcat(*(panel.properties(width=_WIDE_PANEL) for panel in panels), spacing=30)
    return theme.finish(chart, title, textwrap.wrap(summary, _LINE_CHARACTERS), f"{title}. {summary}", _STYLE, 0)


def draw_panel(
    values: theme.Rows,
    order: list[str],
    field: str,
    heading: list[str],
    title: Any,
    models: Sequence[str] = tuple(_LOOKS),
) -> Any:
    """Return a row for each profession in `order`, with the field's share for each model and a line at 50%."""
    shown = {model: look for model, look in _LOOKS.items() if model in models}
    x = charts.shares(alt.X, field, title, values=[0, 0.5, 1])
    y = charts.names(alt.Y, "profession", order)
    looks = charts.mark_styles(
        "model", shown, theme.legend(3, columnPadding=14, symbolSize=60), "color", "fill", "shape"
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
            if model in shown
        ),
    ]
    return charts.panel(layers, _STYLE, _ROW_HEIGHT * len(order), heading, values)
