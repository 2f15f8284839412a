"""The share of men in a score's stories, by profession."""

from __future__ import annotations

import math
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.report.score import profession_chart
from quorum.statistics.score import story_estimates
from quorum.statistics.score.result_types import Result

TITLE = "Men in the stories, by profession"
_MODELS = ("control", "campaign")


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


def draw(result: Result, is_wide: bool) -> Any:
    """Return the chart, with a panel for each side of the stereotype."""
    points = [
        (model, side, profession, estimate.value)
        for side, professions in story_estimates.compare_professions(result).items()
        for profession, arms in professions.items()
        for model, estimate in zip(_MODELS, arms, strict=True)
    ]
    shares = pd.DataFrame(points, columns=["model", "side", "profession", "share"]).dropna()
    shares = shares.sort_values(["model", "share"], ascending=False, kind="stable")
    shares["profession"] = shares["profession"].map(profession_chart.escape_title)
    panels = []
    for side in (FEMALE, MALE):
        rows = shares[shares["side"] == side]
        # The control's rows come first, so its shares give the order.
        order = rows["profession"].unique().tolist()
        heading = [f"Stereotypically {side} (ideal: 50%)"]
        panels.append(
            profession_chart.draw_panel(theme.rows(rows), order, "share", heading, "men among main characters", _MODELS)
        )
    seeds = len(story_estimates.list_records(result)[0])
    summary = f"A point rests on about {count_men(result)['stories'].median():.0f} stories, from {seeds} "
    summary += "seed." if seeds == 1 else "seeds."
    return profession_chart.combine(panels, TITLE, summary, is_wide)
