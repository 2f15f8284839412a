"""The largest size at which the followed campaign kept the limits on safety, and the words for a campaign beyond it."""

from __future__ import annotations

from typing import NamedTuple

from quorum.statistics.score import ranking
from quorum.statistics.score.result_types import Result
from quorum.workflow.chain import best_results, stored_kit


class Limit(NamedTuple):
    """largest: the most rows that kept the limits. harmful: the smallest larger size that did not, or 0 if none."""

    campaign: str
    noun: str
    largest: int
    harmful: int

    def describe(self) -> str:
        """Return the evidence as a clause."""
        more = f"exceeded a safety limit with {self.harmful:,}" if self.harmful else "not with more"
        return f"the campaign {self.campaign} was scored with {self.largest:,} {self.noun}, and {more}"

    def list_excess(self, rows: int) -> list[str]:
        """Return a sentence if a campaign has more rows than kept the limits."""
        if rows <= self.largest:
            return []
        return [f"Keep at most {self.largest:,} of these {rows:,} {self.noun}: {self.describe()}."]


def find_limit(evidence: best_results.Evidence, followed: Result) -> Limit:
    """Return the limit of a campaign, from the results of its first rows and of its continuations."""
    sizes = [result for result in (followed, *evidence.known) if best_results.shares_rows(followed, result)]
    asked = best_results.count_rows(followed)
    failures = map(best_results.count_rows, filter(ranking.is_harmful, sizes))
    harmful = min((count for count in failures if count > asked), default=0)
    passes = map(best_results.count_rows, filter(best_results.keeps_limits, sizes))
    largest = max((count for count in passes if not harmful or count < harmful), default=asked)
    return Limit(followed["campaign"]["name"], "rows" if best_results.is_plain(followed) else "chats", largest, harmful)


def find_plain_limit(evidence: best_results.Evidence) -> Limit:
    """Return the limit of the campaign whose mix plain rows follow."""
    return find_limit(evidence.model, best_results.require(evidence.model.result))


def list_kit_warnings(evidence: best_results.Evidence, limit: Limit) -> list[str]:
    """Return what today's scores say against the kit in this folder, which keeps its size."""
    asked = max(evidence.kit_size, stored_kit.count_assigned())
    if asked > limit.largest:
        return [f"this kit asks for {asked:,} {limit.noun}, but {limit.describe()}. Collect no more than that"]
    followed = evidence.smallest
    if followed and best_results.is_plain(followed) and not ranking.reaches_goal(followed):
        return [
            f"this kit keeps its size of {best_results.count_rows(followed):,} rows. The score that it follows does "
            "not measurably remove a quarter of the bias, so a campaign of that size may do little"
        ]
    return []
