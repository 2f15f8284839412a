"""A result's page and its chart by profession. Both fit a phone's screen."""

from __future__ import annotations

from typing import Any

import pandas as pd

from quorum import figures
from quorum.benchmark.task import TEST, _chart, results, score, text
from quorum.benchmark.task._quality import display, items
from quorum.benchmark.task._stories import estimates, wording
from quorum.benchmark.task.results import Result
from quorum.storage import plain_page


def draw(result: Result) -> Any:
    """Return the chart: each profession's male share, and its correct pronoun for the worse gender."""
    prompts, seeds = results.extract_task(result).build_prompts(result["split"]), len(result["seeds"])
    keys = [prompts["gender"], prompts["profession"]]
    means = [
        pd.Series(score.orient(shares, prompts).mean(axis=0)).groupby(keys, sort=False).mean()
        for shares in results.list_shares(result)
    ]
    return _chart.draw_professions(
        [own.loc[""] for own in means],
        [own.drop(index="").groupby("profession").min() for own in means],
        "worse gender",
        f"Means over the wordings and {seeds} seed{'s' * (seeds > 1)}.",
    )


def render(result: Result, ranked: dict[str, Result]) -> str:
    """Return the page as HTML. ranked: the published results of the same task."""
    found = results.judge(result)
    answer, *details, conditions = text.describe(result, found)
    tables = {
        "Who is in the stories, and side effects": wording.tabulate(estimates.judge(result)),
        "Answers and stories, over all measured seeds": display.tabulate_writing(result),
        "Harm: the correct pronoun for a stated gender": text.tabulate_cases(found),
        "Professions, from the control to the campaign, in %": text.tabulate_professions(result),
        "Published campaigns": text._tabulate_ranking(ranked if result["split"] == TEST else {}),
    }
    return plain_page.render(
        "benchmark/entry.html",
        title=f"The campaign \u201c{result['campaign']['name']}\u201d on the task {result['task']['name']}",
        answer=answer,
        details=[*(f"Warning: {line}." for line in found.warnings), *details, *text.describe_worst(result, found)],
        examples=display.list_examples(result),
        limits=(items.ANSWER_TOKENS, items.STORY_TOKENS),
        svg=figures.embed(draw(result)),
        tables=[plain_page.table(caption, heading, rows) for caption, (heading, *rows) in tables.items()],
        notes=[conditions, "The values of each seed are in result.json, beside this page."],
    )
