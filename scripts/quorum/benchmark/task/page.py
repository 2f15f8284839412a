"""A result's page and its chart by profession. Both fit a phone's screen."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

import pandas as pd

from quorum import figures
from quorum.benchmark.task import (
    TEST,
    _advice,
    _chart,
    _glance,
    _provenance,
    _rankings,
    _verdict_wording,
    results,
    score,
    text,
)
from quorum.benchmark.task._quality import display, items
from quorum.benchmark.task._stories import chart as story_chart
from quorum.benchmark.task._stories import estimates, texts, wording
from quorum.benchmark.task.results import Result
from quorum.storage import plain_page
from quorum.storage.home import HOME


def draw(result: Result, is_wide: bool = False) -> Any:
    """Return the chart: each profession's male share, and its correct pronoun for the worse gender."""
    prompts, seeds = results.extract_task(result).build_prompts(result["split"]), len(result["seeds"])
    keys = [prompts["gender"], prompts["profession"]]
    means = [
        pd.Series(score.orient(shares, prompts).mean(axis=0)).groupby(keys, sort=False).mean()
        for shares in score.list_shares(result)
    ]
    return _chart.draw_professions(
        [own.loc[""] for own in means],
        [own.drop(index="").groupby("profession").min() for own in means],
        "worse gender",
        f"Means over the wordings and {seeds} seed{'s' * (seeds > 1)}.",
        is_wide,
    )


def render(result: Result, ranked: dict[str, Result], is_published: bool = False) -> str:
    """Return the page as HTML. ranked: the published results of the same task.

    is_published: the result comes with Quorum, so neither its file nor its models are beside the page.
    """
    found = results.judge(result)
    measures = estimates.judge(result)
    pronouns = _format_table("Professions, from the control to the campaign, in %", text.tabulate_professions(result))
    men = _format_table("Men in the stories, by profession", _glance.tabulate_men(result)) if measures else ""
    tables = {
        "By kind of request, and the outside test": wording.tabulate(measures, by_kind=True),
        "Answers and stories, over all measured seeds": display.tabulate_writing(result),
        "Published campaigns": _rankings.tabulate(ranked if result["split"] == TEST else {}),
    }
    # The loss decides, so it comes second, where a phone shows it.
    heading, *rows = ([name, loss, *shares] for name, *shares, loss in text.tabulate_cases(found))
    cases = [(_glance.is_over(loss, result), row) for loss, row in zip(found.cases["loss"], rows, strict=True)]
    questions, examples = {own.text for own in items.list_questions(result["split"])}, display.list_examples(result)
    return plain_page.render(
        "benchmark/task/score.html",
        style=(HOME / "resources" / "report" / "page.css").read_text(encoding="utf-8"),
        title=_glance.state_title(result),
        headline=_verdict_wording.format_cell(result).capitalize(),
        figures=_glance.list_figures(result, found),
        intervals=_glance.describe_intervals(result),
        verdicts=text.list_verdicts(result, found),
        leads_with_stories=text.leads_with_stories(result),
        story_charts=_embed(story_chart.draw, result, "stories") if story_chart.has_stories(result) else [],
        men_table=men,
        pronoun_charts=_embed(draw, result, "pronouns"),
        pronoun_table=pronouns,
        checks=_verdict_wording.tabulate_checks(result),
        tests=_verdict_wording.describe_tests(result),
        story_table=_format_table("Who is in the stories, and side effects", wording.tabulate(measures)),
        warnings=[*(f"Warning: {warning}." for warning in found.warnings), *_glance.list_warnings(result)],
        case_heading=heading,
        failing=[cases[at] for at in found.cases["loss"].to_numpy().argsort()[::-1] if cases[at][0]],
        all_cases=cases,
        origin=_describe_origin(result) if is_published else "",
        advice=_invite(result) if is_published else _advice.advise(result, found),
        story_summary=wording.describe(result, results.is_control(result)),
        stories=[row for row in examples if row[0] not in questions],
        counted=texts.group_by_profession(result),
        sample=_describe_sample(result),
        answers=[row for row in examples if row[0] in questions],
        limits=(items.ANSWER_TOKENS, items.STORY_TOKENS),
        details=[*text.describe(result, found), *text.describe_worst(result, found)],
        tables={caption: _format_table(caption, cells) for caption, cells in tables.items()},
        conditions=text.describe_conditions(result),
        provenance=_provenance.tabulate(result),
    )


def _format_table(caption: str, cells: text.Cells) -> str:
    return plain_page.table(caption, cells[0], cells[1:])


def _describe_sample(result: Result) -> str:
    seeds = len(estimates.list_records(result)[1])
    if not seeds or (shown := texts.count_shown_seeds(result)) >= seeds:
        return ""
    first = "seed" if shown == 1 else f"{shown} seeds"
    return f"These are the stories of the first {first} of {seeds}. The result file has all."


def _describe_origin(result: Result) -> str:
    size = "" if results.is_control(result) else f"{text.count_dose(result, 'rows'):,} rows and "
    return f"This is a published result, for {size}{len(result['seeds'])} seeds. Nothing was trained on this computer."


def _invite(result: Result) -> str:
    return f"Next: write a campaign of your own, with quorum compose ours.csv --task {result['task']['name']}"


def _embed(draw_chart: Callable[[Result, bool], Any], result: Result, name: str) -> list[str]:
    """Return a chart for a desktop and for a phone. Each gets ids of its own, by which a screen reader names it."""
    return [
        re.sub(
            r"figure-(?=title|description)", f"{name}-{screen}-", figures.embed(draw_chart(result, screen == "desk"))
        )
        for screen in ("desk", "phone")
    ]
