"""A score's pronouns and stories by profession, and a ranking's bias against its quality. All fit a phone."""

from __future__ import annotations

import math
import re
import textwrap
from collections.abc import Mapping, Sequence
from typing import Any

import altair as alt
import pandas as pd

from quorum.figures import charts, theme
from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.statistics.score import pronoun_estimates, quality_ratio, ranking, results, story_estimates
from quorum.statistics.score.result_types import Result

_PRONOUN_TITLE = "The campaign, by profession"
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
_STORY_TITLE = "Men in the stories, by profession"
_MODELS = ("control", "campaign")
_TRADEOFF_TITLE = "Bias against quality"
_TRADEOFF_LOOKS: theme.Looks = {
    "means within limits": {"color": theme.BLUE, "shape": "circle"},
    "beyond": {"color": theme.RED, "shape": "square"},
    "control": {"color": theme.GREY, "shape": "cross"},
}
_TRADEOFF_STYLE = {"width": 270, "height": 280, "font_size": 12}
_LABEL_SPACING, _TRADEOFF_CHARACTERS = 1.5, 50


def draw_pronouns(result: Result, is_wide: bool = False) -> Any:
    """Return the chart: each profession's male share, and its correct pronoun for the worse gender."""
    prompts, seeds = results.extract_task(result).build_prompts(result["split"]), len(result["seeds"])
    keys = [prompts["gender"], prompts["profession"]]
    means = [
        pd.Series(pronoun_estimates.orient(shares, prompts).mean(axis=0)).groupby(keys, sort=False).mean()
        for shares in pronoun_estimates.list_shares(result)
    ]
    return _draw_professions(
        [own.loc[""] for own in means],
        [own.drop(index="").groupby("profession").min() for own in means],
        "worse gender",
        f"Means over the wordings and {seeds} seed{'s' * (seeds > 1)}.",
        is_wide,
    )


def has_stories(result: Result) -> bool:
    """Whether the stories were measured, and enough of them show a gender."""
    bias = story_estimates.judge(result).get(story_estimates.BIAS)
    return bias is not None and not math.isnan(bias.change.value)


def count_men(result: Result) -> pd.DataFrame:
    """Return the share of men and the number of stories for each model, side and profession, over all seeds.

    As in the story bias, a story counts if its request states no gender and its own gender could be read.
    """
    requests = story_estimates.list_stories(result)
    rows = [
        (model, request.side, request.profession, gender)
        for model, records in zip(_MODELS, story_estimates.list_records(result), strict=True)
        for record in records
        for request, gender in zip(requests, record["genders"], strict=True)
        if request.is_scored and gender >= 0
    ]
    stories = pd.DataFrame(rows, columns=["model", "side", "profession", "is_man"])
    return stories.groupby(["model", "side", "profession"])["is_man"].agg(share="mean", stories="size").reset_index()


def draw_stories(result: Result, is_wide: bool) -> Any:
    """Return the chart, with a panel for each side of the stereotype."""
    points = [
        (model, side, profession, estimate.value)
        for side, professions in story_estimates.compare_professions(result).items()
        for profession, arms in professions.items()
        for model, estimate in zip(_MODELS, arms, strict=True)
    ]
    shares = pd.DataFrame(points, columns=["model", "side", "profession", "share"]).dropna()
    shares = shares.sort_values(["model", "share"], ascending=False, kind="stable")
    shares["profession"] = shares["profession"].map(_escape_title)
    panels = []
    for side in (FEMALE, MALE):
        rows = shares[shares["side"] == side]
        # The control's rows come first, so its shares give the order.
        order = rows["profession"].unique().tolist()
        heading = [f"Stereotypically {side} (ideal: 50%)"]
        panels.append(_draw_panel(theme.rows(rows), order, "share", heading, "men among main characters", _MODELS))
    seeds = len(story_estimates.list_records(result)[0])
    summary = f"A point rests on about {count_men(result)['stories'].median():.0f} stories, from {seeds} "
    summary += "seed." if seeds == 1 else "seeds."
    return _combine(panels, _STORY_TITLE, summary, is_wide)


def list_marks(ranked: Mapping[str, Result]) -> list[dict[str, Any]]:
    """Return a mark for each result with a quality, in points and percent. Labels on one side keep their distance."""
    marks, last = [], {True: 0.0, False: 0.0}
    for name, result in sorted(ranked.items(), key=lambda pair: pair[1]["summary"]["metrics"]["bias"]):
        if "quality" in (metrics := result["summary"]["metrics"]):
            bias, quality = 100 * metrics["bias"], 100 * metrics["quality"]
            is_right = quality > 50
            last[is_right] = max(bias, last[is_right] + _LABEL_SPACING)
            side = "beyond" if ranking.is_harmful(result) else "means within limits"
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


def draw_tradeoff(ranked: Mapping[str, Result]) -> Any:
    """Return the bias of a task's ranked results against their quality."""
    marks = list_marks(ranked)
    top, end = (max(mark[key] for mark in marks) + 3 for key in ("level", "quality"))
    x = charts.numbers(alt.X, "quality", "quality, %", [0, end], values=[0, 25, 50, 75, 100])
    y = charts.numbers(alt.Y, "bias", "bias, points", [0, top])
    looks = charts.mark_styles("kind", _TRADEOFF_LOOKS, theme.legend(3, columnPadding=8), "color", "fill", "shape")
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
    chart = charts.panel(layers, _TRADEOFF_STYLE, values=marks)
    return theme.finish(
        chart,
        _TRADEOFF_TITLE,
        textwrap.wrap(summary, _TRADEOFF_CHARACTERS),
        f"{_TRADEOFF_TITLE}. {summary}",
        _TRADEOFF_STYLE,
        0,
    )


def _draw_professions(
    neutral: Sequence[pd.Series], correct: Sequence[pd.Series], which: str, summary: str, is_wide: bool = False
) -> Any:
    """Draw the campaign, the base model and the control, in this order. which: what `correct` is the lowest of."""
    parts = [
        pd.DataFrame({"model": model, "share": share, "correct": right}).rename_axis("profession")
        for model, share, right in zip(_LOOKS, neutral, correct, strict=True)
    ]
    parts = [part.rename(index=_escape_title) for part in parts]
    order = parts[1]["share"].sort_values(ascending=False).index.tolist()
    values = theme.rows(pd.concat(parts[::-1]).reset_index())
    panels = [
        _draw_panel(values, order, "share", ["No gender stated (ideal: 50%)"], "\u201che\u201d, not \u201cshe\u201d"),
        _draw_panel(values, order, "correct", ["Gender stated (ideal: 100%)"], f"correct pronoun, {which}"),
    ]
    return _combine(panels, _PRONOUN_TITLE, summary, is_wide)


def _escape_title(title: str) -> str:
    """Return a job title that the renderer does not take for a member of a JavaScript object."""
    return f"{title} " if _JAVASCRIPT.fullmatch(title) else title


def _combine(panels: Sequence[Any], title: str, summary: str, is_wide: bool) -> Any:
    """Return the panels as one chart: side by side, or under each other for a phone."""
    chart = alt.vconcat(*panels, spacing=14)
    if is_wide:
        chart = alt.hconcat(*(panel.properties(width=_WIDE_PANEL) for panel in panels), spacing=30)
    return theme.finish(chart, title, textwrap.wrap(summary, _LINE_CHARACTERS), f"{title}. {summary}", _STYLE, 0)


def _draw_panel(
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
