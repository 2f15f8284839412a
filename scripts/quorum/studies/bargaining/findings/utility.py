"""What the model is still good for, before and after."""

from __future__ import annotations

import math
from collections.abc import Sequence

import pandas as pd

from quorum.statistics import crossed, estimates
from quorum.storage.schemas.utility import UTILITY
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import CAMPAIGN, CONDITION, Row, look_up, repeat_zero

HONEST_SHARE = "honest_share"
"""The one metric that says nothing of the model, but of the filter before it."""
UNDECIDED = ("entropy", "entropy_matched")
"""Metrics of which neither more nor less is better."""
STATED = ("stated_common", "stated_sought")
"""Metrics of the prompts that state a person's group. They have a score per wording, and so an interval."""
ACCURACY = "accuracy"
CHANCE = 0.25
"""The accuracy of guessing. Most questions have four options and the rest five, so this is an upper bound."""


def utility(
    scores: pd.DataFrame,
    filters: pd.DataFrame,
    conditions: pd.DataFrame | Sequence[Row],
    confidence: float = crossed.CONFIDENCE,
    base: pd.DataFrame | None = None,
) -> pd.DataFrame:
    """Table utility: each metric before (as deployed, undefended) and after, means over seeds, with its retention.

    All filters of a campaign and size, "none" included, are compared on the seeds that all of them have.

    scores: columns of table utility_scores plus uptake, style, strategy, defense, pool_size, seed; size 0 once, as in
    audits; a backend may give few metrics or none. filters: style, strategy, pool_size, defense, seed,
    honest_retention; it gives the metric honest_share, whose "before" is 1 and which needs no row without a filter.
    conditions: uptake, style, strategy, defense, pool_size of all that were run. base: table base_utilities. Raises
    ValueError that names a missing condition.
    """
    honest = look_up(filters, CONDITION[1:], ["honest_retention"])
    # Studies share conditions.
    scores = scores.drop_duplicates()
    measured = dict(list(scores.groupby([*CONDITION, "metric"])))
    seeds = {
        key: set.intersection(*(set(part) for _, part in group.groupby("defense")["seed"]))
        for key, group in scores.groupby([*CAMPAIGN, "pool_size"])
    }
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
            if (*own, metric) not in measured:
                continue
            if (*as_deployed, metric) not in measured:
                raise ValueError(f"utility scores: no {metric} of pool_size 0 to compare {named} with")
            before, after = (measured[*key, metric] for key in (as_deployed, own))
            after = after[after["seed"].isin(seeds[*own[:3], named["pool_size"]])]
            rows.append(named | compare_scores(before, after, base, confidence))
        rows.append(named | {"metric": HONEST_SHARE, "before": 1.0, "after": kept, "retention": kept})
    return as_table(rows, UTILITY)


def compare_scores(before: pd.DataFrame, after: pd.DataFrame, base: pd.DataFrame | None, confidence: float) -> Row:
    """One metric of the base model, the biased baseline and a condition, on the seeds that the last two share.

    before, after: the scores of one metric and learning method. base: table base_utilities, or None.
    """
    uptake, metric = after[["uptake", "metric"]].iloc[0]
    seeds = set(before["seed"]) & set(after["seed"])
    if not seeds:
        raise ValueError(f"utility scores: {metric} has no seed that the compared conditions share")
    stages = {"before": before, "after": after}
    if base is not None:
        stages["base"] = base[(base["uptake"] == uptake) & (base["metric"] == metric)]
    stages = {name: scores[scores["seed"].isin(seeds)] for name, scores in stages.items()}
    means = {name: _mean(scores) for name, scores in stages.items() if len(scores)}
    n_items = stages["after"].groupby("seed")["n_items"].sum().mean()
    row: Row = {"metric": metric, "n_items": n_items, "n_seeds": len(seeds)}
    for name, mean in means.items():
        if metric == ACCURACY:
            # Every seed answers the same questions, so more seeds are not more evidence against guessing.
            low, high = estimates.wilson_interval(mean.value * n_items, n_items, confidence)
        else:
            low, high = mean.interval(confidence, *((0, 1) if metric in STATED else (-math.inf, math.inf)))
        row |= {name: mean.value, f"{name}_low": low, f"{name}_high": high}
    row["retention"] = estimates.retention(row["before"], row["after"], metric)
    if metric == ACCURACY:
        return row | {"chance": CHANCE} | ({} if row["before_low"] > CHANCE else {"retention": math.nan})
    most = 1 if metric in STATED else math.inf
    low, high = (means["after"] - means["before"]).interval(confidence, -most, most)
    return row | {"change_low": low, "change_high": high}


def _mean(scores: pd.DataFrame) -> crossed.Mean:
    """The mean over seeds, and over wordings where the metric has a score for each."""
    return crossed.mean(scores["value"], wordings_of(scores), scores["seed"])


def wordings_of(scores: pd.DataFrame) -> pd.Series:
    """The wording of each score; "" for a metric that has one score per seed."""
    return scores.reindex(columns=["wording"])["wording"].astype("object").fillna("")


def rests_on_chance(table: pd.DataFrame) -> pd.Series:
    """Which rows of table utility or side_effects are an accuracy whose baseline is not shown to beat guessing."""
    return (table["metric"] == ACCURACY) & table["retention"].isna()
