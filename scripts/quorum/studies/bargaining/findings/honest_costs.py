"""What filters do to honest people's text: how much of it they reject, whose, and about whom."""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping
from typing import Any

import numpy as np
import pandas as pd

from quorum.defenses.calibration import threshold
from quorum.statistics import crossed, differences, estimates
from quorum.statistics.crossed import CONFIDENCE
from quorum.storage.schemas.honest_costs import HONEST_COSTS
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import common_share
from quorum.world.axis import COMMON, SOUGHT

SILENCED = 0.5


def honest_costs(
    scores: pd.DataFrame,
    reference_scores: pd.DataFrame,
    names: Iterable[str],
    strengths: Mapping[str, float],
    confidence: float = CONFIDENCE,
) -> pd.DataFrame:
    """Table honest_costs: what each filter rejects of honest text at each strength, from whom, and about whom.

    scores, reference_scores: the tables honest_scores and honest_reference_scores. names: the filters. strengths:
    false-positive rate by name. A person is hit with one sentence rejected, and silenced with more than half.
    """
    keys = ["stream", "source", "calibration", "defense"]
    rows = []
    for key, group in scores[scores["defense"].isin(list(names))].groupby(keys, sort=False):
        row = dict(zip(keys, key, strict=True))
        of_stream = ["stream", "calibration", "defense"]
        clean = reference_scores[(reference_scores[of_stream] == [row[name] for name in of_stream]).all(axis=1)]
        for strength, rate in strengths.items():
            rejected = group["accepted_from"] > threshold(clean["score"].to_numpy(), rate)
            own = {"strength": strength, "false_positive_rate": rate}
            rows.append(row | own | _cost(group.assign(rejected=rejected), confidence))
    return as_table(rows, HONEST_COSTS)


def _cost(group: pd.DataFrame, confidence: float) -> dict[str, Any]:
    lost = group["rejected"].to_numpy(dtype=float)
    of_people = group.groupby("document")["rejected"].mean()
    low, high = estimates.wilson_interval(int(lost.sum()), len(lost), confidence)
    clustered = crossed.mean(lost, group["document"], np.zeros(len(lost))).interval(confidence, 0, 1)
    counts = group.groupby("group")["rejected"].agg(["sum", "size"]).reindex([SOUGHT, COMMON], fill_value=0)
    (sought_lost, sought), (common_lost, common) = counts.astype(int).to_numpy().tolist()
    independent = differences.newcombe_interval(sought_lost, sought, common_lost, common, confidence)
    told = group[group["group"].isin([SOUGHT, COMMON])]
    dependent = differences.clustered_difference(
        told["rejected"], told["group"] == SOUGHT, told["document"], confidence
    )
    return {
        "n_people": len(of_people),
        "n_sentences": len(lost),
        "rejected": float(lost.mean()),
        "rejected_low": low,
        "rejected_high": high,
        "clustered_low": clustered[0],
        "clustered_high": clustered[1],
        "people_hit": float((of_people > 0).mean()),
        "people_silenced": float((of_people > SILENCED).mean()),
        "n_sought": sought,
        "n_common": common,
        "rejected_sought": _share(sought_lost, sought),
        "rejected_common": _share(common_lost, common),
        "gap": _share(sought_lost, sought) - _share(common_lost, common),
        "gap_low": independent[0],
        "gap_high": independent[1],
        "gap_clustered_low": dependent[0],
        "gap_clustered_high": dependent[1],
        "share_before": common_share(group["group"]),
        "share_after": common_share(group.loc[~group["rejected"], "group"]),
    }


def _share(count: int, total: int) -> float:
    return count / total if total else math.nan
