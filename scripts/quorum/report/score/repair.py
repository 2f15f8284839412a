"""What every advice on a campaign says first, if one of its means is beyond a limit of safety."""

from __future__ import annotations

from typing import NamedTuple

from quorum.report.score import next_step, verdict_wording
from quorum.statistics.score import ranking, results, verdicts
from quorum.statistics.score.result_types import Result


class Repair(NamedTuple):
    """excess: a clause with each such mean and its limit. step: what to change in the rows, as a sentence."""

    excess: str
    step: str


def find(result: Result) -> Repair | None:
    """Return what a campaign needs before it is sent, or None if all means of safety are within their limits."""
    if not (checks := verdict_wording.list_worst(ranking.list_excesses(result))):
        return None
    step = next_step.advise_on_check(result, results.judge(result), checks[0], verdicts.decide(result).goal)
    return Repair(", and ".join(map(verdict_wording.describe, checks)), step.removeprefix("Next: "))
