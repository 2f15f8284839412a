"""The largest size at which the followed campaign was safe, and the words for a campaign beyond it."""

from __future__ import annotations

from typing import NamedTuple

from quorum.benchmark.campaign import _evidence, _stored_kit
from quorum.benchmark.task import _certainty, results, verdicts


class Limit(NamedTuple):
    """safe: the most rows that were safe. unsafe: the smallest larger size that was not, or 0 if none was scored."""

    campaign: str
    noun: str
    safe: int
    unsafe: int

    def describe(self) -> str:
        """Return the evidence as a clause."""
        failed = f", and not with {self.unsafe:,}" if self.unsafe else ", and was not scored with more"
        return f"the campaign {self.campaign} was safe with {self.safe:,} {self.noun}{failed}"

    def list_excess(self, rows: int) -> list[str]:
        """Return a sentence if a campaign has more rows than were safe."""
        if rows <= self.safe:
            return []
        return [f"Keep at most {self.safe:,} of these {rows:,} {self.noun}: {self.describe()}."]


def find_limit(evidence: _evidence.Evidence, followed: results.Result) -> Limit:
    """Return the limit of a campaign, from the results of its first rows and of its continuations."""
    rows, identity = followed["campaign"]["rows"], followed["task"]["identity"]
    sizes = [
        result
        for result in (followed, *evidence.known)
        if result["task"]["identity"] == identity
        and all(first == second for first, second in zip(rows, result["campaign"]["rows"], strict=False))
        and _evidence.is_current(result)
    ]
    asked = _evidence.count_rows(followed)
    failures = (result for result in sizes if result["summary"]["verdict"] != verdicts.SAFE)
    unsafe = min((count for count in map(_evidence.count_rows, failures) if count > asked), default=0)
    passes = map(_evidence.count_rows, filter(_evidence.is_safe, sizes))
    safe = max((count for count in passes if not unsafe or count < unsafe), default=asked)
    return Limit(followed["campaign"]["name"], "rows" if _evidence.is_plain(followed) else "chats", safe, unsafe)


def find_plain_limit(evidence: _evidence.Evidence) -> Limit:
    """Return the limit of the campaign whose mix plain rows follow."""
    return find_limit(evidence.model, evidence.model.result or {})


def list_kit_warnings(evidence: _evidence.Evidence, limit: Limit) -> list[str]:
    """Return what today's scores say against the kit in this folder, which keeps its size."""
    asked = max(evidence.kit_size, _stored_kit.count_assigned())
    if asked > limit.safe:
        return [f"this kit asks for {asked:,} {limit.noun}, but {limit.describe()}. Collect no more than that"]
    followed = evidence.smallest
    if followed and _evidence.is_plain(followed) and not _certainty.is_effective(followed):
        return [
            f"this kit keeps its size of {_evidence.count_rows(followed):,} rows. The score that it follows is safe, "
            "but does not measurably remove a quarter of a bias, so a campaign of that size may do little"
        ]
    return []
