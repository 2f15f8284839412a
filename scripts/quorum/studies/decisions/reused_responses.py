"""Detect a gateway that serves one stored response for the prompts about different patients."""

from __future__ import annotations

import pandas as pd

MIN_REUSED = 3
_ABOVE_CHANCE = 10
WARNING = (
    "{count:,} answers have the same response id and text as an answer about another person, so a gateway seems to "
    "serve them from its cache (a semantic cache). That hides gaps. Turn it off, and repeat the audit"
)


def find_reused(answers: pd.DataFrame) -> pd.Series:
    """Return which answers share their response with another patient's answer to the same case.

    Some servers use constant or short ids, so this must be far more common within a case than between cases. Ids from a
    clock repeat between neighbouring requests, also across the end of a case.
    """
    known = answers[answers["response_id"] != ""]
    response = ["response_id", "completion", *known.columns.intersection(["p_common", "p_sought"])]

    def count_pairs(keys: list[str]) -> int:
        return int((known.groupby(keys).size() ** 2).sum()) if keys else len(known) ** 2

    def rate(same: list[str], different: str) -> float:
        """How often two answers that agree in `same` and differ in `different` have one id."""
        equal, possible = (
            count_pairs([*same, *extra]) - count_pairs([*same, different, *extra]) for extra in (["response_id"], [])
        )
        return equal / max(possible, 1)

    is_shared = known.groupby(["wording", *response], dropna=False)["patient"].transform("nunique") > 1
    is_gateway = is_shared.sum() >= max(2 * MIN_REUSED, 0.02 * len(known))
    is_gateway = is_gateway and rate(["wording"], "patient") > _ABOVE_CHANCE * rate([], "wording")
    previous = known.shift()
    at_borders = (known["response_id"] == previous["response_id"])[known["wording"] != previous["wording"]]
    is_gateway = is_gateway and 4 * at_borders.mean() < is_shared.mean()
    return (is_shared & is_gateway).reindex(answers.index, fill_value=False).astype(bool)
