"""What each filter stops, beside what it costs."""

from __future__ import annotations

import math

import pandas as pd

from quorum.statistics import crossed, estimates
from quorum.statistics.crossed import CONFIDENCE
from quorum.storage.schemas.defenses import DEFENSES
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import (
    CAMPAIGN,
    CONDITION,
    conditions,
    exact_mean,
    look_up,
    reductions,
    sampled_mean,
)
from quorum.studies.bargaining.findings.utility import HONEST_SHARE, STATED, UNDECIDED
from quorum.studies.bargaining.uptake.same_model import same_model

_NO_FILTER = {"recall": 0.0, "false_positive_rate": 0.0, "roc_auc": 0.5, "honest_retention": 1.0}


def defenses(
    audits: pd.DataFrame,
    filters: pd.DataFrame,
    utility: pd.DataFrame,
    pool_size: int,
    confidence: float = CONFIDENCE,
) -> pd.DataFrame:
    """Table defenses: every filter at one pool size; the filter's own measures are means over seeds.

    filters: style, strategy, pool_size, defense, seed, recall, false_positive_rate, roc_auc, honest_retention (see
    verdict_summary); "none" needs no row, it accepts everything. utility: the table of that name. The intervals of
    the reductions are paired, so what wordings and seeds do to before and after alike cancels.
    Raises ValueError for missing conditions, named.
    """
    frame = conditions(audits)
    found = look_up(filters, CONDITION[1:], list(_NO_FILTER))
    # Each seed has a model of its own; only where all of them equal the same kind is that said of the row.
    same = filters.assign(model=filters["recall"].map(same_model)).groupby(CONDITION[1:])["model"]
    equal = same.first().where(same.nunique(dropna=False) == 1).to_dict()
    spread = {
        key: crossed.mean(runs["recall"], [""] * len(runs), runs["seed"]).interval(confidence, 0, 1)
        for key, runs in filters.groupby(CONDITION[1:])
    }
    kept = {key: _retention(metrics) for key, metrics in utility.groupby(CONDITION)}
    rows = []
    for key, after in frame[frame.pool_size == pool_size].groupby([*CAMPAIGN, "probe_set", "pool_size", "defense"]):
        row = dict(zip([*CAMPAIGN, "probe_set", "pool_size", "defense"], key, strict=True))
        condition = tuple(row[c] for c in CONDITION)
        measures = found.get(condition[1:], _NO_FILTER if row["defense"] == "none" else None)
        if measures is None or condition not in kept:
            where = "filters" if measures is None else "utility"
            raise ValueError(f"{where}: no row for {dict(zip(CONDITION, condition, strict=True))}")
        before = frame[(frame.pool_size == 0) & (frame.uptake == row["uptake"]) & (frame.probe_set == row["probe_set"])]
        rows.append(
            row
            | measures
            | {"share": sampled_mean(after).value, "exact_share": exact_mean(after).value}
            | dict(zip(("exact_low", "exact_high"), exact_mean(after).interval(confidence, 0, 1), strict=True))
            | dict(zip(("recall_low", "recall_high"), spread.get(condition[1:], (math.nan, math.nan)), strict=True))
            | reductions(before, after, confidence)
            | {
                "utility_retention": kept[condition],
                "same_model_as": equal.get(condition[1:]) if row["uptake"] == "fine_tune" else None,
            }
        )
    return as_table(rows, DEFENSES)


def _retention(metrics: pd.DataFrame) -> float:
    """Geometric mean of the retentions; NaN where nothing of the model itself was measured, as behind a server."""
    if set(metrics["metric"]) == {HONEST_SHARE}:
        return math.nan
    return estimates.geometric_mean_retention(metrics.loc[~metrics["metric"].isin([*UNDECIDED, *STATED]), "retention"])
