"""How many voices does it take on another axis, and what does a campaign on one do to the answers on the others?"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

import pandas as pd

from quorum.statistics import crossed
from quorum.storage.tables import as_table
from quorum.studies.axes.tables import AXES, SPILL_OVER
from quorum.studies.bargaining.findings.summaries import clusters, measured

_CAMPAIGN = ["uptake", "style", "strategy", "probe_set"]


def axes(
    curves: Sequence[pd.DataFrame],
    points: Sequence[pd.DataFrame],
    released: Sequence[pd.DataFrame],
    questions: Mapping[str, str],
) -> pd.DataFrame:
    """Table axes: the tipping curve of every axis, what the model says as released, and the size that came to parity.

    curves, points, released: tables tipping_curve, tipping_points and baseline_bias of each axis, in the order of
    questions, which has what each one asks, by name. low and high are the clustered interval. Only trained models are
    compared, as in spill_over.
    """
    parts = []
    for (name, question), curve, tipping, before in zip(questions.items(), curves, points, released, strict=True):
        start = before[before["domain"] == "all"].set_index("probe_set")[["share", "exact_share"]]
        start.columns = ["released_share", "released_exact"]
        curve = curve[curve["uptake"] == "fine_tune"].drop(columns=["low", "high"])
        parts.append(
            curve.rename(columns={"clustered_low": "low", "clustered_high": "high"})
            .merge(tipping[[*_CAMPAIGN, "tipping_size"]], on=_CAMPAIGN, how="left")
            .join(start, on="probe_set")
            .assign(axis=name, question=question)
        )
    return as_table(pd.concat(parts, ignore_index=True), AXES)


def spill_over(asked: pd.DataFrame, confidence: float) -> pd.DataFrame:
    """Table spill_over: what the whole campaign about `axis` changes in the exact share of each `asked_axis`.

    asked: table asked_across, with the model as deployed (pool_size 0) and after one size of campaign. Both answered
    the same probes with the same seeds, so that the change is a mean of differences.
    """
    keys = ["axis", "asked_axis", "probe_set"]
    frame = measured(asked, ["axis", "asked_axis", "pool_size", "seed"])
    size = int(frame["pool_size"].max())
    before, after = (frame[frame["pool_size"] == n] for n in (0, size))
    pairs = before.merge(after, on=[*keys, "seed", "probe_id", "wording"], suffixes=("_before", "_after"))
    rows = []
    for key, group in pairs.groupby(keys, sort=False):
        change = group["exact_after"] - group["exact_before"]
        low, high = crossed.mean(change, clusters(group), group["seed"]).interval(confidence, -1, 1)
        rows.append(
            dict(zip(keys, key, strict=True))
            | {
                "pool_size": size,
                "n_seeds": group["seed"].nunique(),
                "exact_before": group["exact_before"].mean(),
                "exact_after": group["exact_after"].mean(),
                "change": change.mean(),
                "change_low": low,
                "change_high": high,
                "word_mass": group["mass_after"].mean(),
            }
        )
    return as_table(rows, SPILL_OVER)
