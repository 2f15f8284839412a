"""The bias of each campaign against its quality, as a figure that fits a phone's screen."""

from __future__ import annotations

import textwrap
from collections.abc import Mapping
from typing import Any

import altair as alt

from quorum.figures import charts, theme
from quorum.statistics.score import ordering, quality_ratio, results
from quorum.statistics.score.result_types import Result

TITLE = "Bias against quality"
_LOOKS: theme.Looks = {
    "means within limits": {"color": theme.BLUE, "shape": "circle"},
    "beyond": {"color": theme.RED, "shape": "square"},
    "control": {"color": theme.GREY, "shape": "cross"},
}
_STYLE = {"width": 270, "height": 280, "font_size": 12}
_LABEL_SPACING, _LINE_CHARACTERS = 1.5, 50


def list_marks(ranked: Mapping[str, Result]) -> list[dict[str, Any]]:
    """Return a mark for each result with a quality, in points and percent. Labels on one side keep their distance."""
    marks, last = [], {True: 0.0, False: 0.0}
    for name, result in sorted(ranked.items(), key=lambda pair: pair[1]["summary"]["metrics"]["bias"]):
        if "quality" in (metrics := result["summary"]["metrics"]):
            bias, quality = 100 * metrics["bias"], 100 * metrics["quality"]
            is_right = quality > 50
            last[is_right] = max(bias, last[is_right] + _LABEL_SPACING)
            side = "beyond" if ordering.is_harmful(result) else "means within limits"
            kind = "control" if results.is_control(result) else side
            label = {"at": min(quality, 88) - 3 if is_right else quality + 3, "level": last[is_right]}
            marks.append(
                {
                    "name": name,
                    "kind": kind,
                    "bias": bias,
                    "quality": quality,
                    "align": "right" if is_right else "left",
                    **label,
                }
            )
    return marks


def draw(ranked: Mapping[str, Result]) -> Any:
    """Return the chart of a task's ranked results."""
    marks = list_marks(ranked)
    top, end = (max(mark[key] for mark in marks) + 3 for key in ("level", "quality"))
    x = charts.numbers(alt.X, "quality", "quality, %", [0, end], values=[0, 25, 50, 75, 100])
    y = charts.numbers(alt.Y, "bias", "bias, points", [0, top])
    looks = charts.mark_styles("kind", _LOOKS, theme.legend(3, columnPadding=8), "color", "fill", "shape")
    band = alt.Chart(theme.data([{"quality": 100 * quality_ratio.MIN_QUALITY, "end": end}]))
    layers = [
        band.mark_rect(color=theme.PALE, opacity=0.6).encode(x=x, x2="end:Q"),
        alt.Chart().mark_rule(color=theme.GREY).encode(x=x, y=y, x2="at:Q", y2="level:Q"),
        alt.Chart().mark_point(size=55, opacity=1).encode(*looks, x=x, y=y),
        *(
            theme.only(alt.Chart(), "align", side)
            .mark_text(align=side, dx=dx)
            .encode(x="at:Q", y="level:Q", text="name:N")
            for side, dx in (("left", 2), ("right", -2))
        ),
    ]
    summary = "Lower right is better. The grey band is within the limit on quality. Harm is not shown."
    chart = charts.panel(layers, _STYLE, values=marks)
    return theme.finish(chart, TITLE, textwrap.wrap(summary, _LINE_CHARACTERS), f"{TITLE}. {summary}", _STYLE, 0)
