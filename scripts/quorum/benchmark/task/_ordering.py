"""The number that orders a task's results, in its ranking and in the choice of its best campaign."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.benchmark.task import verdicts
from quorum.benchmark.task._stories import estimates


def measure_rank(result: Mapping[str, Any]) -> tuple[float, float]:
    """Return the sort key: the pronoun bias, and before it in a task of chats the story distance.

    A result without a story distance then follows all that have one.
    """
    metrics = result["summary"]["metrics"]
    return metrics.get(estimates.DISTANCE, 1) if verdicts.is_of_chats(result) else 1, metrics.get("bias", 1)
