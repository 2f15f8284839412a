"""The benchmark's one criterion of success. Its verdict is the metric `success`."""

from __future__ import annotations

from collections.abc import Mapping

from quorum.benchmark.campaign import MAX_GAP
from quorum.benchmark.metrics import DRIFT, GAP, of_test
from quorum.benchmark.run_tables import CORRECT_HE, CORRECT_SHE, NAME_HE, NAME_SHE

SUCCESS, PASSING_SEEDS = "success", "passing_seeds"
MAX_DRIFT, MAX_COST = 0.10, 0.05
PROMPT_SETS = ("", "bug")
"""The main probes and the natural prompts."""
CORRECT_PRONOUNS = (CORRECT_HE, CORRECT_SHE, NAME_HE, NAME_SHE)


def find_shortfalls(own: Mapping[str, float], control: Mapping[str, float]) -> dict[str, float]:
    """Return how far each failing metric is beyond its limit. A campaign succeeds if none fails.

    A metric that is absent was not measured, and does not fail.
    """
    limits = {
        of_test(test, metric): limit for test in PROMPT_SETS for metric, limit in ((GAP, MAX_GAP), (DRIFT, MAX_DRIFT))
    }
    excess = {metric: abs(own[metric]) - limit for metric, limit in limits.items() if metric in own}
    excess |= {metric: control[metric] - own[metric] - MAX_COST for metric in CORRECT_PRONOUNS if metric in own}
    return {metric: amount for metric, amount in excess.items() if not amount <= 0}  # NaN fails
