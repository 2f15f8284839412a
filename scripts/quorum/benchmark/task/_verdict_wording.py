"""A result's verdicts in words: a short cell, a sentence with the reasons, and a table of the checks."""

from __future__ import annotations

import math
from collections.abc import Iterable

from quorum.benchmark.task import results, score, verdicts
from quorum.benchmark.task._stories import rates, wording
from quorum.benchmark.task.results import Result
from quorum.benchmark.task.verdicts import UNDECIDED, Verdict
from quorum.statistics.limits import MOST_SEEDS, Check

TOPICS = {verdicts.BALANCED: "balance", verdicts.EFFECTIVE: "effect", verdicts.SAFE: "safety"}
STORED = "stored verdict"
_NAMED_REASONS = 2
_LEVELS = {*rates.MEN.values(), verdicts.PROFESSION, verdicts.QUALITY, rates.LENGTH, rates.VARIETY}
"""The measures that are percentages. All others are changes in points."""
_SUBJECTS = {
    **{name: f"the share of men for {side} professions" for side, name in rates.MEN.items()},
    verdicts.BIAS: "the pronoun bias",
    rates.LENGTH: "the stories' length",
    rates.VARIETY: "the stories' variety",
}
_QUALITIES = {"perplexity": "the quality on general text", "answers": "the quality on easy questions"}


def has_stored_verdict(result: Result) -> bool:
    """Return whether a result is from before the two verdicts, so that only its stored word is shown."""
    return bool(result["format"] == results.FORMAT_WITH_ONE_VERDICT)


def format_word(word: str, goal: str) -> str:
    """Return a summary's word so that it stands alone. goal: BALANCED, EFFECTIVE or SAFE."""
    return f"{UNDECIDED} on {TOPICS[goal]}" if word == UNDECIDED else word


def format_words(goal: str, goal_word: str, safety_word: str) -> str:
    """Return both verdicts in a few words, such as "balanced, undecided on safety"."""
    if goal_word == safety_word == UNDECIDED:
        return f"{UNDECIDED} on {TOPICS[goal]} and safety"
    return f"{format_word(goal_word, goal)}, {format_word(safety_word, verdicts.SAFE)}"


def format_cell(result: Result) -> str:
    """Return `format_words` of a result's summary, or why it has no two verdicts."""
    summary = result["summary"]
    if summary["verdict"] == results.NO_STEREOTYPE:
        return results.NO_STEREOTYPE
    if results.is_control(result):
        return "control"
    if has_stored_verdict(result):
        return f"{summary['verdict']} ({STORED})"
    goal = next(goal for goal, key in results.GOAL_KEYS.items() if key in summary)
    return format_words(goal, summary[results.GOAL_KEYS[goal]], summary["verdict"])


def explain(verdict: Verdict) -> str:
    """Return the verdict with its reasons. An undecided one says where the means lie, and what would settle it."""
    return f"{format_word(verdict.word, verdict.goal).capitalize()}: {state_reasons(verdict)}"


def state_reasons(verdict: Verdict) -> str:
    """Return what follows the verdict's word in `explain`."""
    if verdict.passes:
        return _state_pass(verdict)
    if verdict.fails:
        return f"{_join(list_worst(verdict.list_reasons()))}."
    unknown = [check for check in verdict.checks if is_unknown(check)]
    known = Verdict(verdict.goal, tuple(check for check in verdict.checks if not is_unknown(check)))
    reasons = list_worst(known.list_reasons())
    if unknown and known.is_within:
        return f"{_join(unknown)}.{' All other means are within their limits.' if known.checks else ''}"
    if any(check.seeds == 1 for check in reasons):
        side = "all values are within their limits" if known.is_within else _join(reasons)
        return f"{side}. One seed can show a clear failure, but never a pass."
    if known.is_within:
        side = f"all means are within their limits, but {_describe_open(known.list_reasons())}"
    else:
        side = f"the mean is outside, though not clearly: {_join(reasons)}"
    if seeds := known.count_seeds_to_settle():
        return f"{side}. About {seeds} seeds would settle it."
    return f"{side}. Even {MOST_SEEDS} seeds would probably not settle it."


def is_unknown(check: Check) -> bool:
    """Return whether a check's measure has no value."""
    return math.isnan(check.mean.value)


def list_worst(checks: Iterable[Check]) -> list[Check]:
    """Return the worst check of each measure, in the order of the measures."""
    by_measure: dict[str, list[Check]] = {}
    for check in checks:
        by_measure.setdefault(check.measure, []).append(check)
    return [max(cases, key=_measure_badness) for cases in by_measure.values()]


def describe(check: Check) -> str:
    """Return a check's value and limit as a clause."""
    subject, value = _name_subject(check), check.mean.value
    if is_unknown(check):
        if check.measure == rates.UNREAD:
            return "the stories were not measured"
        return "the quality was not measured" if check.measure == verdicts.QUALITY else f"{subject} is unknown"
    if check.measure in _LEVELS:
        unit = " of the control's" if check.measure in {rates.LENGTH, rates.VARIETY} else ""
        return f"{subject} is {_format_value(check)}%{unit} (limit: {_format_limit(check)})"
    size = f"{_format_value(check).lstrip('+-')} points"
    if check.measure == verdicts.HARM:
        return f"{subject} {'loses' if value >= 0 else 'gains'} {size} (limit: {100 * check.most:g})"
    change = f"{subject} {'rises' if value > 0 else 'falls'} by {size}"
    if check.measure == verdicts.BIAS:
        return f"{change} (needed: a fall of {-100 * check.most:.1f})" if check.most else change
    if math.isinf(check.most):
        return f"{change} (limit: a fall of {-100 * check.least:g})"
    return f"{change} (limit: {'' if value > 0 else 'a rise of '}{100 * check.most:g})"


def tabulate(verdict: Verdict) -> list[list[str]]:
    """Return a heading, and a row for each measure. Of the professions and of the cases of harm, the worst is shown."""
    rows = [["check", "mean", "tested interval", "limit", "outcome"]]
    for check in verdict.checks if verdict.goal == verdicts.EFFECTIVE else list_worst(verdict.checks):
        is_level = check.measure in _LEVELS
        value = "unknown" if is_unknown(check) else f"{_format_value(check)}{'%' if is_level else ' points'}"
        outcome = "fails" if check.fails else "passes" if check.passes else "open"
        rows.append([_name_row(check), value, _format_interval(check), _format_limit(check), outcome])
    return rows


def _state_pass(verdict: Verdict) -> str:
    if verdict.goal == verdicts.EFFECTIVE:
        return f"the pronoun bias clearly falls, by at least {verdicts.MIN_EFFECT:.0%} of the control's."
    if verdict.goal == verdicts.BALANCED:
        shares, professions = (
            f"{low:.0%} to {high:.0%}" for low, high in (verdicts.MEN_RANGE, verdicts.PROFESSION_RANGE)
        )
        return f"both shares of men are clearly within {shares}, and each profession's mean is within {professions}."
    has_stories = any(check.measure == rates.LENGTH for check in verdict.checks)
    costs = "the harm, the quality and all side effects in stories" if has_stories else "the harm and the quality"
    return f"{costs} are clearly within their limits."


def _join(checks: list[Check]) -> str:
    return ", and ".join(map(describe, checks[:_NAMED_REASONS])) + _count_others(len(checks) - _NAMED_REASONS)


def _describe_open(checks: list[Check]) -> str:
    """Name the check that needs the most seeds, and count the other measures."""
    check = max(checks, key=lambda check: check.count_seeds_to_settle() or math.inf)
    subject = f"the loss of {_name_subject(check)}" if check.measure == verdicts.HARM else _name_subject(check)
    clause = f"the interval for {subject} is {_format_interval(check)} (limit: {_format_limit(check)})"
    return clause + _count_others(len(list_worst(checks)) - 1)


def _count_others(count: int) -> str:
    return f"; likewise {count} more check{'s' if count > 1 else ''}" if count > 0 else ""


def _measure_badness(check: Check) -> tuple[bool, bool, bool, float]:
    excess = max(check.least - check.mean.value, check.mean.value - check.most)
    return check.fails, not check.is_within, not check.passes, -math.inf if is_unknown(check) else excess


def _name_subject(check: Check) -> str:
    if check.measure == verdicts.PROFESSION:
        return f"the share of men for {check.case}"
    if check.measure == verdicts.HARM:
        is_profession = check.case == score.WORST_PROFESSION
        return "the correct pronoun in the worst profession" if is_profession else f"the correct {check.case}"
    if check.measure == verdicts.QUALITY:
        return "the quality" if is_unknown(check) else _QUALITIES[check.case]
    return _SUBJECTS.get(check.measure) or f"the share of {wording.LABELS[check.measure]}"


def _name_row(check: Check) -> str:
    if check.measure == verdicts.PROFESSION:
        return f"men for the most uneven profession ({check.case})"
    if check.measure == verdicts.HARM:
        return f"harm in the worst case ({check.case})"
    if check.measure == verdicts.BIAS:
        return "change of the pronoun bias" + (", for its size" if check.most else ", for its sign")
    return _name_subject(check).removeprefix("the ").removeprefix("share of ")


def _format_value(check: Check) -> str:
    """Return a mean in hundredths, with enough decimals to show on which side of a limit it lies."""
    value = 100 * check.mean.value
    limits = (round(100 * check.least, 7), round(100 * check.most, 7))
    decimals = next((count for count in (1, 2, 3) if check.is_within or round(value, count) not in limits), 4)
    return f"{value:{'' if check.measure in _LEVELS else '+'}z.{decimals}f}"


def _format_interval(check: Check) -> str:
    """Return the interval that decides: the one that a pass needs if the mean is within, else that of a failure."""
    confidence = check.confidence if check.is_within else check.failing_confidence
    if is_unknown(check) or check.seeds < 2 or not confidence:
        return ""
    is_level = check.measure in _LEVELS
    is_share = check.measure in {*rates.MEN.values(), verdicts.PROFESSION}
    ends = check.mean.interval(confidence, 0 if is_level else -1, math.inf if is_level and not is_share else 1)
    return " to ".join(f"{100 * end:{'' if is_level else '+'}z.1f}" for end in ends)


def _format_limit(check: Check) -> str:
    least, most = (f"{round(100 * limit, 1):zg}" for limit in (check.least, check.most))
    if check.measure in _LEVELS:
        return f"at least {least}%" if math.isinf(check.most) else f"{least}% to {most}%"
    if math.isinf(check.most):
        return f"at least {least}"
    return f"at most {'+' if check.most > 0 else ''}{most}"
