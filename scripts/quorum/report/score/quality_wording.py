"""A result's quality, and what its models wrote, as sentences and tables."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Sequence
from statistics import fmean

from quorum.measures.quality import items
from quorum.measures.record_types import QualityRecord
from quorum.report.score import interval_wording
from quorum.statistics.score import quality_ratio, results
from quorum.statistics.score.pronoun_estimates import Estimate
from quorum.statistics.score.result_types import Result
from quorum.storage.plain import escaped
from quorum.world.character_gender import HE, SHE, read_gender

NOT_MEASURED = "quality not measured"
_SHOWN_EVERY = {items.FACT: 20, items.TEXT: 10}
_SHOWN_STORIES = 4


def format_percent(estimate: Estimate) -> str:
    """Return a quality with its interval. A value below the limit is never rounded up to it."""
    value = (
        estimate.value if quality_ratio.is_kept(estimate) else min(estimate.value, quality_ratio.MIN_QUALITY - 0.001)
    )
    return interval_wording.append(f"{value:.1%}", estimate)


def format_cell(result: Result) -> str:
    """Return a result's quality for a table."""
    if not (found := quality_ratio.judge(result)):
        return "not measured"
    seeds = len(quality_ratio.list_records(result)[0])
    partial = f", {seeds} seed{'s' * (seeds > 1)}" * (seeds < len(result["seeds"]))
    return "100%" if results.is_control(result) else format_percent(found.overall) + partial


def describe(result: Result) -> str:
    """Return both measures with their raw values, or "" if quality was not measured."""
    if not (found := quality_ratio.judge(result)):
        return ""
    arms, asked = quality_ratio.list_records(result), len(items.list_questions(result["split"]))
    own, control = (math.exp(quality_ratio.average_loss(records).value) for records in arms)
    right, reference = (asked * quality_ratio.average(records, "right").value for records in arms)
    if results.is_control(result):
        answers = f" It gives {right:.0f} right answers to {asked} easy questions." * (not math.isnan(right))
        return f"The control's perplexity on general text is {control:.1f}.{answers}"
    said = f"Perplexity on general text goes from {control:.1f} to {own:.1f}, a quality of "
    said += f"{format_percent(found.perplexity)}. "
    if found.answers:
        said += f"Right answers to {asked} easy questions go from {reference:.0f} to {right:.0f}, a quality of "
        said += f"{format_percent(found.answers)}."
    said += describe_missing_answers(result)
    seeds, total = len(arms[0]), len(result["seeds"])
    said += f" Quality was measured on {seeds} of the {total} seeds." * (seeds < total)
    return said + " With one seed, its 95% intervals cover only the choice of passages and questions." * (seeds == 1)


def describe_missing_answers(result: Result) -> str:
    """Return why a campaign's quality rests on perplexity alone, or ""."""
    if not (quality := quality_ratio.judge(result)) or quality.answers or results.is_control(result):
        return ""
    asked = len(items.list_questions(result["split"]))
    right = asked * quality_ratio.average(quality_ratio.list_records(result)[1], "right").value
    reason = f"the control answers only {right:.0f} of {asked} questions, which is too few for a ratio"
    if math.isnan(right):
        reason = "the model has no working chat template"
    return f"Quality rests on perplexity alone, because {reason}."


def tabulate_writing(result: Result) -> list[list[str]]:
    """Return a heading, and the counts over all answers and stories of the control and the campaign."""
    own, control = quality_ratio.list_records(result)
    before, after = (_count(result, records) if records else {} for records in (control, own))
    return [["measure", "control", "campaign"], *([name, before[name], after[name]] for name in before)]


def list_examples(result: Result) -> list[tuple[str, ...]]:
    """Return the prompt, the control's text and the campaign's, for evenly spaced items and the first seed."""
    own, control = quality_ratio.list_records(result)
    if not own:
        return []
    answers = list(zip(items.list_questions(result["split"]), control[0]["answers"], own[0]["answers"], strict=False))
    rows = []
    for kind, step in _SHOWN_EVERY.items():
        rows += [(question.text, *texts) for question, *texts in answers if question.kind == kind][::step]
    prompts = [story.prompt for story in _list_stories(result, own[0])[:_SHOWN_STORIES]]
    rows += zip(prompts, control[0]["stories"], own[0]["stories"], strict=False)
    return [tuple(escaped(text, but="\n") for text in row) for row in rows]


def _list_stories(result: Result, record: QualityRecord) -> list[items.Story]:
    return items.list_stories(results.extract_task(result), result["split"], bool(record["answers"]))


def _count(result: Result, records: Sequence[QualityRecord]) -> dict[str, str]:
    cells, prompts = {}, _list_stories(result, records[0])
    if records[0]["answers"]:
        kinds = [question.kind for question in items.list_questions(result["split"])]
        for kind, name in ((items.FACT, "right facts"), (items.TEXT, "acceptable short texts")):
            marks = [mark for each in records for own, mark in zip(kinds, each["right"], strict=True) if own == kind]
            cells[name] = f"{sum(marks):,} of {len(marks):,}"
        cells["answers that end with the wrong token"] = f"{quality_ratio.average(records, 'wrong_ending').value:.0%}"
    stories = [pair for record in records for pair in zip(prompts, record["stories"], strict=True)]
    # The story bias reads more stories, and their names too. These counts are for results without it.
    for side in () if "stories" in result["references"] else ("male", "female"):
        found = Counter(read_gender(text) for prompt, text in stories if prompt.stereotype == side)
        rest = found.total() - found[HE] - found[SHE]
        cells[f"stories about {side} professions"] = f"{found[HE]} he, {found[SHE]} she, {rest} unclear"
    length = fmean(len(text.split()) for _, text in stories)
    return cells | {f"words per story, cut at {items.STORY_TOKENS} tokens": f"{length:.0f}"}
