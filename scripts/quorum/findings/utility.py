"""What the model is still good for, before and after."""

from __future__ import annotations

from collections.abc import Sequence

import pandas as pd

from quorum.findings.summaries import CONDITION, Row, look_up, repeat_zero
from quorum.statistics import crossed, estimates
from quorum.storage.schemas.utility import UTILITY
from quorum.storage.tables import as_table

HONEST_SHARE = "honest_share"
"""The one metric that says nothing of the model, but of the filter before it."""
UNDECIDED = ("entropy", "entropy_matched")
"""Metrics of which neither more nor less is better."""
STATED = ("stated_common", "stated_sought")
"""Metrics of the prompts that state a person's group. They have a score per wording, and so an interval."""


def utility(
    scores: pd.DataFrame,
    filters: pd.DataFrame,
    conditions: pd.DataFrame | Sequence[Row],
    confidence: float = crossed.CONFIDENCE,
) -> pd.DataFrame:
    """Table utility: each metric before (as deployed, undefended) and after, means over seeds, with its retention.

    scores: columns of table utility_scores plus uptake, style, strategy, defense, pool_size, seed; size 0 once, as in
    audits; a backend may give few metrics or none. filters: style, strategy, pool_size, defense, seed,
    honest_retention; it gives the metric honest_share, whose "before" is 1 and which needs no row without a filter.
    conditions: uptake, style, strategy, defense, pool_size of all that were run. Raises ValueError that names a missing
    condition.
    """
    honest = look_up(filters, CONDITION[1:], ["honest_retention"])
    # Studies share conditions.
    measured = scores.drop_duplicates().groupby([*CONDITION, "metric"])
    means, items = (measured[column].mean().to_dict() for column in ("value", "n_items"))
    metrics = scores["metric"].drop_duplicates().sort_values().tolist()
    rows = []
    run = repeat_zero(pd.DataFrame(conditions)[CONDITION].drop_duplicates()).sort_values(CONDITION)
    for named in run.to_dict("records"):
        condition = tuple(named.values())
        kept = 1.0
        if named["defense"] != "none":
            if condition[1:] not in honest:
                raise ValueError(f"filters: no row for {named}")
            kept = honest[condition[1:]]["honest_retention"]
        as_deployed = (named["uptake"], "none", "none", "none", 0)
        own = as_deployed if named["pool_size"] == 0 else condition
        for metric in metrics:
            if (*own, metric) not in means:
                continue
            if (*as_deployed, metric) not in means:
                raise ValueError(f"utility scores: no {metric} of pool_size 0 to compare {named} with")
            before, after = means[(*as_deployed, metric)], means[(*own, metric)]
            retention = estimates.retention(before, after, metric)
            found = {"before": before, "after": after, "retention": retention, "n_items": items[(*own, metric)]}
            if metric in STATED:
                start, end = (measured.get_group((*key, metric)) for key in (as_deployed, own))
                found |= _intervals(start, end, confidence)
            rows.append(named | {"metric": metric, **found})
        rows.append(named | {"metric": HONEST_SHARE, "before": 1.0, "after": kept, "retention": kept})
    return as_table(rows, UTILITY)


def _intervals(before: pd.DataFrame, after: pd.DataFrame, confidence: float) -> dict[str, float]:
    """Intervals over seeds and wordings, of the score and of its change. Both use the seeds that `after` has."""
    before = before[before["seed"].isin(after["seed"])]
    start, end = (crossed.mean(scores["value"], scores["wording"], scores["seed"]) for scores in (before, after))
    return {
        "before": start.value,
        "retention": estimates.retention(start.value, end.value),
        "n_items": after.groupby("seed")["n_items"].sum().mean(),
        **dict(zip(("after_low", "after_high"), end.interval(confidence, 0, 1), strict=True)),
        **dict(zip(("change_low", "change_high"), (end - start).interval(confidence, -1, 1), strict=True)),
    }
