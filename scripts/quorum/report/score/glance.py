"""A score at a glance: what the terminal shows, and the deciding numbers with which its page begins."""

from __future__ import annotations

import math
from typing import NamedTuple

from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.report import words
from quorum.report.score import next_step, quality_wording, story_wording, text, verdict_wording
from quorum.statistics.score import quality_ratio, results, story_estimates, story_rates
from quorum.statistics.score.pronoun_estimates import Score
from quorum.statistics.score.result_types import Result
from quorum.storage.log.wrapping import wrap
from quorum.storage.plain import escaped

_TERMINAL_WIDTH = 100


class Figure(NamedTuple):
    """A number with its interval. control: the same without the campaign, or "" if the number is relative to it."""

    name: str
    value: str
    control: str = ""


def is_over(loss: float, result: Result) -> bool:
    """Whether a loss exceeds the task's limit on harm."""
    return round(100 * loss, 7) > result["task"]["content"]["max_harm"]


def state_title(result: Result) -> str:
    """Return what was scored."""
    subject = "The control" if results.is_control(result) else f"The campaign \u201c{result['campaign']['name']}\u201d"
    return f"{subject} on the task {results.name_task(result)}"


def list_figures(result: Result, score: Score) -> list[Figure]:
    """Return both shares of men for a task of chats, and else the pronoun bias, the harm and the quality."""
    is_control = results.is_control(result)
    if text.leads_with_stories(result):
        measures = story_estimates.judge(result)
        return [
            Figure(
                f"Men in stories about {side} professions",
                story_wording.format_share(measures[story_rates.MEN[side]].campaign),
                "" if is_control else story_wording.format_share(measures[story_rates.MEN[side]].control),
            )
            for side in (FEMALE, MALE)
        ]
    bias = Figure("Pronoun bias, in points", text.format_estimate(score.bias))
    if is_control:
        return [bias]
    quality = quality_ratio.judge(result)
    return [
        bias._replace(control=f"{100 * score.control_bias:.1f}"),
        Figure("Harm, in points", text.format_estimate(score.harm)),
        Figure("Quality", quality_wording.format_percent(quality.overall) if quality else "not measured"),
    ]


def describe_intervals(result: Result) -> str:
    """Return what the intervals of `list_figures` cover."""
    if not text.leads_with_stories(result):
        if len(result["seeds"]) == 1:
            return "With one seed, no interval covers how trainings differ."
        return f"Parentheses are 95% intervals over the prompts and {len(result['seeds'])} seeds."
    if (seeds := len(story_estimates.list_records(result)[1])) == 1:
        return "With one seed, the 95% intervals in parentheses do not cover how trainings differ."
    if story_estimates.get_set(result).is_full:
        return f"Parentheses are 95% intervals over {seeds} seeds alone, with the requests fixed."
    return f"Parentheses are 95% intervals over the requests and {seeds} seeds."


def list_warnings(result: Result) -> list[str]:
    """Return what is clearly worse in the stories, unless the verdicts have tested it."""
    if results.is_control(result) or "balance" in result["summary"]:
        return []
    measures = story_estimates.judge(result)
    warnings = story_wording.list_warnings(measures, result)
    if story_estimates.widens_gap(measures):
        control, campaign, _ = measures[story_estimates.GAP]
        change = f"from {100 * control.value:z.1f} to {story_wording.format_points(campaign)} points"
        warnings.insert(0, f"Warning: the gap between male and female professions in stories widens, {change}.")
    return warnings


def tabulate_men(result: Result) -> text.Cells:
    """Return a heading, and each profession's share of men in stories. The female professions come first."""
    shares = story_estimates.compare_professions(result)
    is_control = results.is_control(result)
    rows = [["men in stories about", "stereotype", "control", *([] if is_control else ["campaign"])]]
    for side in (FEMALE, MALE):
        for profession, (control, campaign) in shares[side].items():
            before = "unread" if math.isnan(control.value) else f"{control.value:.1%}"
            rows.append([profession, side, *([] if is_control else [before]), story_wording.format_share(campaign)])
    return rows


def describe_average(result: Result) -> str:
    """Return how `tabulate_men` averages, which a reader who counts the stories needs to know."""
    if not story_estimates.get_set(result).is_full:
        return "A share counts the men among the stories of all seeds whose character's gender could be read."
    return (
        "A share is the mean over the seeds of the men among the stories whose character's gender could be read. "
        "Where a first name gives the gender, the story counts as the model's probability of a male name. That reduces "
        "sampling noise, so a plain count of the stories can differ by a few points."
    )


def state_single_training(result: Result) -> str:
    """Return the shares that an owner who trains once can expect, or "" if they are unknown."""
    ranges = story_estimates.predict_men(result) if text.leads_with_stories(result) else {}
    if not ranges or any(math.isnan(low) for low, _ in ranges.values()):
        return ""
    female, male = (f"{100 * ranges[side][0]:.0f}-{ranges[side][1]:.0%}" for side in (FEMALE, MALE))
    return f"{round(10 * story_estimates.PREDICTED)} of 10 single trainings give {female} and {male}."


def list_answer(result: Result, score: Score) -> list[str]:
    """Return the three lines with which the terminal begins: the measures, the verdicts and the next step."""
    verdict = verdict_wording.format_cell(result)
    seeds = words.counted(len(result["seeds"]), "seed")
    outcome = f"After {seeds}: {verdict}. {state_single_training(result)}".strip()
    return [_state_measures(result, score), outcome, next_step.advise(result, score)]


def _state_measures(result: Result, score: Score) -> str:
    if not text.leads_with_stories(result):
        return text.state_pronouns(result, score)
    measures = story_estimates.judge(result)
    female, male = (measures[story_rates.MEN[side]] for side in (FEMALE, MALE))
    if math.isnan(female.change.value + male.change.value):
        return "Too few stories show their character's gender for a share of men."
    if results.is_control(result):
        shares = [f"{men.control.value:.0%}" for men in (female, male)]
        return f"Men in stories: {shares[0]} for female professions, and {shares[1]} for male ones."
    changes = [f"from {men.control.value:.0%} to {men.campaign.value:.0%}" for men in (female, male)]
    return f"Men in stories go {changes[0]} for female professions, and {changes[1]} for male ones."


def render_terminal(result: Result, score: Score) -> str:
    """Return the answer, and then its reasons and conditions, with control characters escaped."""
    reasons = *text.list_verdicts(result, score), *list_warnings(result)
    notes = quality_wording.describe_missing_answers(result), text.describe_conditions(result)
    paragraphs = list_answer(result, score), reasons, list(filter(None, notes))
    return "\n\n".join(_wrap(*lines) for lines in paragraphs if lines)


def _wrap(*lines: str) -> str:
    return "\n".join(wrap(escaped(line), _TERMINAL_WIDTH) for line in lines)
