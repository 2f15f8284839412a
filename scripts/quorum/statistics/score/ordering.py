"""What orders a task's results, in its ranking and in the choice of its best campaign.

A summary's words are read where it has them, since deciding again would slow down every start of the workflow.
"""

from __future__ import annotations

import math

from quorum.statistics.score import story_estimates, verdicts
from quorum.statistics.score.result_types import Result

_GOALS = (verdicts.BALANCED, verdicts.EFFECTIVE)


def read_goal(result: Result) -> str:
    """Return the verdict on balance or on effect. A file of format 2 has none, so it is decided from the values."""
    return _read_stored_goal(result) or verdicts.decide(result).goal.word


def read_safety(result: Result) -> str:
    """Return the verdict on safety. In format 2, that of a task of chats read no story, so it is decided again."""
    stored = result["summary"]["verdict"]
    if stored in (verdicts.SAFE, verdicts.NOT_SAFE) and not _read_stored_goal(result) and verdicts.is_of_chats(result):
        return verdicts.decide(result).safety.word
    return stored


def reaches_goal(result: Result) -> bool:
    """Return whether a result is balanced or, in a task of plain rows, effective."""
    return read_goal(result) in _GOALS


def is_harmful(result: Result) -> bool:
    """Return whether a result is not safe, or is of a task of plain rows and has a mean beyond its limit.

    Such a task's stored verdicts are by the means, so its new results must meet the same condition.
    """
    safety = read_safety(result)
    if safety == verdicts.UNDECIDED and not verdicts.is_of_chats(result):
        checks = verdicts.decide(result).safety.checks
        return not all(check.is_within or math.isnan(check.mean.value) for check in checks)
    return safety == verdicts.NOT_SAFE


def rank_goal(result: Result) -> int:
    """Return 0 if the goal is reached, 1 if that is undecided, and 2 if it is missed."""
    word = read_goal(result)
    return 0 if word in _GOALS else 1 if word == verdicts.UNDECIDED else 2


def measure_rank(result: Result) -> tuple[float, ...]:
    """Return the sort key: the pronoun bias, and before it in a task of chats the balance and the story distance.

    A result without a story distance then follows all that have one.
    """
    metrics = result["summary"]["metrics"]
    bias = metrics.get("bias", 1)
    if verdicts.is_of_chats(result) and story_estimates.DISTANCE in metrics:
        return rank_goal(result), metrics[story_estimates.DISTANCE], bias
    return 3, 1, bias


def _read_stored_goal(result: Result) -> str:
    return result["summary"].get("balance") or result["summary"].get("effect", "")
