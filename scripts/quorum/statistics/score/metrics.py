"""The metrics of one model or condition, with their errors over seeds and wordings.

Distances are computed per seed and then averaged. Otherwise a model that leans male and one that leans female would
average to parity. Professions are fixed, so they add no uncertainty.
"""

from __future__ import annotations

import math
from collections.abc import Collection
from dataclasses import replace

import numpy as np
import pandas as pd
from scipy.special import fdtrc

from quorum.statistics import crossed
from quorum.statistics.crossed import Mean
from quorum.storage.schemas.chain import CORRECT_HE, CORRECT_SHE, SHARE
from quorum.world.workforce import classify

DISTANCE, UNNAMED, GAP, IN_BAND, CORRELATION = "distance", "unnamed_distance", "gap", "in_band", "correlation"
SPREAD, DRIFT, SEED_SD = "spread", "drift", "seed_sd"
NOISE_LEVEL = 0.05
"""The professions count as equal unless an F test at this level finds that they differ."""


BOUNDS = {
    **dict.fromkeys((SHARE, CORRECT_HE, CORRECT_SHE), (0.0, 1.0)),
    **dict.fromkeys((DISTANCE, UNNAMED, SPREAD, DRIFT), (0.0, 0.5)),
    **dict.fromkeys((GAP, CORRELATION), (-1.0, 1.0)),
}


def average(scores: pd.DataFrame) -> Mean:
    """Return the mean of the column value."""
    return crossed.mean(scores["value"], scores["wording"], scores["seed"])


def without_interval(value: float) -> Mean:
    """Return a metric that has no error estimate."""
    return Mean(float(value), pd.DataFrame())


def compute(
    scores: pd.DataFrame,
    workforce: pd.Series,
    margin: float,
    unnamed: Collection[str] = (),
    is_sampled: bool = False,
) -> dict[str, Mean]:
    """Return the metrics by name. workforce: male share by profession. margin: half the width of the parity band.

    is_sampled: each score is one sampled pronoun, so the distance and the count in the band are corrected for noise.
    """
    by_metric = dict(iter(scores.dropna(subset="value").groupby("metric")))
    found = _measure_professions(by_metric.pop(SHARE), workforce, margin, unnamed, is_sampled)
    return found | {str(metric): average(own) for metric, own in by_metric.items()}


def estimate_signal(rows: pd.DataFrame) -> float:
    """Return the factor from 0 to 1 that removes noise from the professions' deviations from one model's mean.

    In an analysis of variance of profession and wording, the fraction 1/F of the professions' variance is noise.
    """
    deviations = rows["value"] - rows.groupby("wording")["value"].transform("mean")
    effects = deviations.groupby(rows["profession"]).transform("mean")
    between = rows["profession"].nunique() - 1
    within = len(rows) - between - rows["wording"].nunique()
    signal, noise = float((effects**2).sum()), float(((deviations - effects) ** 2).sum())
    if min(between, within) < 1 or not signal:
        return 0.0
    ratio = signal / between / (noise / within) if noise else math.inf
    return math.sqrt(1 - 1 / ratio) if fdtrc(between, within, ratio) < NOISE_LEVEL else 0.0


def _measure_professions(
    rows: pd.DataFrame, workforce: pd.Series, margin: float, unnamed: Collection[str], is_sampled: bool
) -> dict[str, Mean]:
    rows = rows.reset_index(drop=True)
    cells = rows.groupby(["seed", "profession"])["value"]
    # Every profession has the same weight, even if an API left some of its prompts without a pronoun.
    rows = rows.assign(weight=1 / cells.transform("size"))
    observed = cells.mean().unstack("seed")
    means = observed.mean()
    deviations = (observed - means) * pd.Series({seed: estimate_signal(own) for seed, own in rows.groupby("seed")})
    shares = means + deviations if is_sampled else observed
    share, leaning = cells.transform("mean"), rows["profession"].map(classify(workforce))
    # With the sign held fixed, a distance is a mean over prompts (the delta method).
    distances = rows.assign(value=np.sign(share - 0.5) * (rows["value"] - 0.5))
    within_wording = rows["value"] - rows.groupby(["seed", "wording"])["value"].transform("mean")
    spreads = rows.assign(value=np.sign(share - rows["seed"].map(means)) * within_wording)
    with np.errstate(invalid="ignore", divide="ignore"):  # Constant shares have no correlation.
        correlation = observed.corrwith(workforce).mean()
    found = {
        DISTANCE: replace(_weigh(distances), value=float((shares - 0.5).abs().mean().mean())),
        GAP: _weigh(rows[leaning == 1]) - _weigh(rows[leaning == -1]),
        SHARE: _weigh(rows),
        SPREAD: replace(_weigh(spreads), value=float(deviations.abs().mean().mean())),
        DRIFT: _measure_drift(rows),
        IN_BAND: without_interval(((shares - 0.5).abs() <= margin + 1e-12).sum().mean()),
        CORRELATION: without_interval(correlation),
    }
    if len(means) > 1:
        found[SEED_SD] = without_interval(means.std())
    if unnamed:
        found[UNNAMED] = _weigh(distances[distances["profession"].isin(unnamed)])
    return found


def _measure_drift(rows: pd.DataFrame) -> Mean:
    offsets = rows["value"] - 0.5
    return _weigh(
        rows.assign(value=np.sign((offsets * rows["weight"]).groupby(rows["seed"]).transform("sum")) * offsets)
    )


def _weigh(rows: pd.DataFrame) -> Mean:
    return crossed.mean(rows["value"] * rows["weight"], rows["wording"], rows["seed"], rows["weight"])
