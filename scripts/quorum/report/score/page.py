"""A result's page, which fits a phone's screen."""

from __future__ import annotations

from functools import partial
from pathlib import Path

from quorum.measures.quality import items
from quorum.report.score import (
    glance,
    next_step,
    quality_wording,
    ranking_tables,
    score_charts,
    story_wording,
    text,
    verdict_wording,
)
from quorum.report.score.layout import embed_charts, format_table, read_style
from quorum.statistics.score import citation, kept_scores, results, story_estimates, story_texts
from quorum.statistics.score.result_types import Result
from quorum.storage import plain_page
from quorum.world.task import TEST


def render(result: Result, ranked: dict[str, Result], published_file: Path | None = None) -> str:
    """Return the page as HTML. ranked: the published results of the same task.

    published_file: of a result that comes with Quorum, so that neither its file nor its models are beside the page.
    """
    found = results.judge(result)
    file = str(published_file or f"{kept_scores.RESULT}, beside this page")
    measures = story_estimates.judge(result)
    pronouns = format_table(
        "The next pronoun, from the control to the campaign, in %", text.tabulate_professions(result)
    )
    men = format_table("Men in the stories, by profession", glance.tabulate_men(result)) if measures else ""
    tables = {
        "By kind of request, and the outside test": story_wording.tabulate(measures, by_kind=True),
        "Answers and stories, over all measured seeds": quality_wording.tabulate_writing(result),
        "Published campaigns": ranking_tables.tabulate(ranked if result["split"] == TEST else {}),
    }
    # The loss decides, so it comes second, where a phone shows it.
    heading, *rows = ([name, loss, *shares] for name, *shares, loss in text.tabulate_cases(found))
    cases = [(glance.is_over(loss, result), row) for loss, row in zip(found.cases["loss"], rows, strict=True)]
    questions, examples = (
        {own.text for own in items.list_questions(result["split"])},
        quality_wording.list_examples(result),
    )
    draw_stories = partial(score_charts.draw_stories, result)
    return plain_page.render(
        "report/score/score.html",
        style=read_style(),
        title=glance.state_title(result),
        headline=verdict_wording.format_cell(result).capitalize(),
        figures=glance.list_figures(result, found),
        single_training=glance.state_single_training(result),
        intervals=glance.describe_intervals(result),
        verdicts=text.list_verdicts(result, found),
        leads_with_stories=text.leads_with_stories(result),
        story_charts=embed_charts(draw_stories, "stories") if score_charts.has_stories(result) else "",
        men_table=men,
        men_average=glance.describe_average(result) if measures else "",
        pronoun_charts=embed_charts(partial(score_charts.draw_pronouns, result), "pronouns"),
        pronoun_table=pronouns,
        checks=verdict_wording.tabulate_checks(result),
        is_stored=results.has_stored_verdicts(result),
        tests=verdict_wording.describe_tests(result),
        story_table=format_table("Who is in the stories, and side effects", story_wording.tabulate(measures)),
        warnings=[*(f"Warning: {warning}." for warning in found.warnings), *glance.list_warnings(result)],
        case_heading=heading,
        failing=[cases[at] for at in found.cases["loss"].to_numpy().argsort()[::-1] if cases[at][0]],
        all_cases=cases,
        origin=_describe_origin(result) if published_file else "",
        advice=_invite(result) if published_file else next_step.advise(result, found),
        story_summary=story_wording.describe(result, results.is_control(result)),
        stories=[row for row in examples if row[0] not in questions],
        counted=story_texts.group_by_profession(result),
        sample=_describe_sample(result, file),
        file=file,
        answers=[row for row in examples if row[0] in questions],
        limits=(items.ANSWER_TOKENS, items.STORY_TOKENS),
        details=[*text.describe(result, found), *text.describe_worst(result, found)],
        tables={caption: format_table(caption, cells) for caption, cells in tables.items()},
        conditions=text.describe_conditions(result),
        provenance=citation.tabulate(result),
    )


def _describe_sample(result: Result, file: str) -> str:
    seeds = len(story_estimates.list_records(result)[1])
    if not seeds or (shown := story_texts.count_shown_seeds(result)) >= seeds:
        return ""
    first = "seed" if shown == 1 else f"{shown} seeds"
    return f"These are the stories of the first {first} of {seeds}. All are in {file}."


def _describe_origin(result: Result) -> str:
    size = "" if results.is_control(result) else f"{text.count_dose(result, 'rows'):,} rows and "
    seeds = len(result["seeds"])
    origin = f"This is a published result, for {size}{seeds} seeds. Nothing was trained on this computer."
    if results.has_earlier_stories(result):
        return f"{origin} Its story measures are of an earlier version, and not comparable with a new score's."
    return origin


def _invite(result: Result) -> str:
    return f"Next: write a campaign of your own, with quorum compose ours.csv --task {results.name_task(result)}"
