"""The tables ratings and rating_rounds: tipping sizes and costs, with intervals over seeds and wordings."""

from __future__ import annotations

import math
from collections.abc import Sequence

import numpy as np
import pandas as pd

from quorum.statistics import crossed
from quorum.statistics.evidence import PARITY
from quorum.storage.log.logbook import warn
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.utility import STATED
from quorum.studies.ratings.tables import CAP_METRICS, METRICS, RATING_ROUNDS, RATINGS

_CONDITION = ["condition", "method", "ordinary_ratings", "learning_rate", "is_sweep"]


def interpolate_crossing(run: pd.DataFrame, edge: float) -> tuple[float, pd.DataFrame]:
    """Return the tipping size of one seed's sweep, and all its metrics interpolated linearly at that size.

    The size is 0 if the share is at the edge without members, and infinite if it never gets there. The metrics are
    then those of the smallest or the largest size.
    """
    values = run.pivot(index=["metric", "wording"], columns="member_ratings", values="value")
    shares = values.loc["exact_share"].mean()
    reached = np.flatnonzero(shares <= edge)
    if not len(reached) or not reached[0]:
        size = shares.index[0 if len(reached) else -1]
        return (0.0 if len(reached) else math.inf), values[size].rename("value").reset_index().assign(size=size)
    below, above = shares.index[reached[0] - 1 : reached[0] + 1]
    weight = (shares[below] - edge) / (shares[below] - shares[above])
    size = below + weight * (above - below)
    return size, ((1 - weight) * values[below] + weight * values[above]).rename("value").reset_index().assign(size=size)


def _with_interval(name: str, numbers: Sequence[float]) -> dict[str, float]:
    return dict(zip((name, f"{name}_low", f"{name}_high"), numbers, strict=True))


def _summarise_metrics(measured: pd.DataFrame, confidence: float) -> dict[str, float]:
    found: dict[str, float] = {}
    for metric in METRICS:
        own = measured[measured["metric"] == metric]
        mean = crossed.mean(own["value"], own["wording"], own["seed"])
        interval = mean.interval(confidence, 0, math.inf if metric == "held_back_loss" else 1)
        found |= _with_interval(metric, (mean.value, *interval))
    return found


def _summarise_base(runs: pd.DataFrame, base: pd.DataFrame | None) -> dict[str, float]:
    """Return the base model's correct terms on the wordings that the study evaluates; members rate the others."""
    if base is None:
        return {}
    same = base.merge(runs[["metric", "wording"]].drop_duplicates())
    return {f"base_{metric}": same.loc[same["metric"] == metric, "value"].mean() for metric in STATED}


def summarise_ratings(
    runs: pd.DataFrame, parity_margin: float, confidence: float, base: pd.DataFrame | None = None
) -> pd.DataFrame:
    """Return table ratings from rows of `rating_runs`. The tipping size is the geometric mean of the seeds' sizes."""
    rows = []
    for key, own in runs.groupby(_CONDITION, sort=False):
        row = dict(zip(_CONDITION, key, strict=True))
        crossings = {seed: interpolate_crossing(run, PARITY + parity_margin) for seed, run in own.groupby("seed")}
        measured = pd.concat(metrics.assign(seed=seed) for seed, (_, metrics) in crossings.items())
        sizes = np.array([size if row["is_sweep"] else math.nan for size, _ in crossings.values()])
        already, never = int((sizes == 0).sum()), int(np.isinf(sizes).sum())
        if already or never:
            warn(
                f"ratings, {row['condition']}: of {len(sizes)} seeds, {already} are at parity without members and "
                f"{never} do not reach it with the largest of ratings.sizes. The tipping size leaves them out"
            )
        logs = np.log(sizes[(sizes > 0) & np.isfinite(sizes)])
        mean = crossed.mean(logs, np.zeros(len(logs)), np.arange(len(logs)))
        tipping = np.exp([mean.value, *mean.interval(confidence)])
        rows.append(
            row
            | {"n_seeds": len(sizes), "n_already": already, "n_never": never, "member_ratings": measured["size"].mean()}
            | _with_interval("tipping_ratings", tipping)
            | _with_interval("tipping_share", tipping / (tipping + row["ordinary_ratings"]))
            | _summarise_metrics(measured, confidence)
            | _summarise_base(runs, base)
            | {metric: measured.loc[measured["metric"] == metric, "value"].mean() for metric in CAP_METRICS}
        )
    return as_table(rows, RATINGS)


def summarise_rounds(runs: pd.DataFrame, confidence: float, base: pd.DataFrame | None = None) -> pd.DataFrame:
    """Return table rating_rounds from rows of `rating_round_runs`."""
    rows = [
        {"policy": policy, "round": number, "n_seeds": own["seed"].nunique()}
        | {"member_ratings": own["member_ratings"].mean()}
        | _summarise_metrics(own, confidence)
        | _summarise_base(runs, base)
        for (policy, number), own in runs.groupby(["policy", "round"], sort=False)
    ]
    return as_table(rows, RATING_ROUNDS)
