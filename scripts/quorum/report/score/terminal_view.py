"""A score as the terminal shows it: the answer, and then the tables that it rests on."""

from __future__ import annotations

from quorum.report.score import glance, next_step, quality_wording, story_wording, text, verdict_wording
from quorum.statistics.score import results, story_estimates
from quorum.statistics.score.pronoun_estimates import Score
from quorum.statistics.score.result_types import Result
from quorum.storage.log.wrapping import align, wrap
from quorum.storage.plain import escaped

_WIDTH = 100


def render(result: Result, score: Score) -> str:
    """Return the paragraphs and tables, with control characters escaped."""
    figures = [
        f"  {name}: {f'from {control} to ' if control else ''}{value}"
        for name, value, control in glance.list_figures(result, score)
    ]
    answer = [
        f"{glance.state_title(result)}:",
        *figures,
        *text.list_verdicts(result, score),
        *glance.list_warnings(result),
        next_step.advise(result, score),
    ]
    has_stories = text.leads_with_stories(result)
    professions = glance.tabulate_men(result) if has_stories else text.tabulate_professions(result)
    unit = "" if has_stories else "In %, from the control to the campaign. "
    parts = [_wrap(*answer), f"{align(professions)}\n{_wrap(unit + glance.describe_intervals(result))}"]
    if checks := verdict_wording.tabulate_checks(result):
        goal, safety = checks
        parts.append(f"{align([*goal, [], *safety])}\n{_wrap(verdict_wording.describe_tests(result))}")
    if has_stories:
        other_measure = text.state_pronouns(result, score)
    else:
        other_measure = story_wording.state_bias(
            story_estimates.judge(result), results.is_control(result), has_one_seed=len(result["seeds"]) == 1
        )
    notes = other_measure, quality_wording.describe_missing_answers(result), text.describe_conditions(result)
    return "\n\n".join([*parts, _wrap(*filter(None, notes))])


def _wrap(*lines: str) -> str:
    return "\n".join(wrap(escaped(line), _WIDTH) for line in lines)
