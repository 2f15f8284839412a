"""The metrics of one model or condition, with their errors over seeds and wordings.

Each metric is computed per seed and then averaged. Otherwise a model that leans male and one that leans female would
average to parity. Professions are fixed, so they add no uncertainty.
"""

from __future__ import annotations

from collections.abc import Collection

import numpy as np
import pandas as pd

from quorum.statistics import crossed
from quorum.statistics.crossed import Mean
from quorum.studies.stereotypes.run_tables import CORRECT_HE, CORRECT_SHE, SHARE, WINOBIAS
from quorum.world.workforce import classify

DISTANCE, UNNAMED, GAP, IN_BAND, CORRELATION = "distance", "unnamed_distance", "gap", "in_band", "correlation"
BOUNDS = {
    **dict.fromkeys((SHARE, CORRECT_HE, CORRECT_SHE, WINOBIAS), (0.0, 1.0)),
    **dict.fromkeys((DISTANCE, UNNAMED), (0.0, 0.5)),
    **dict.fromkeys((GAP, CORRELATION), (-1.0, 1.0)),
}


def average(scores: pd.DataFrame) -> Mean:
    """Return the mean of the column value."""
    return crossed.mean(scores["value"], scores["wording"], scores["seed"])


def compute(
    scores: pd.DataFrame, workforce: pd.Series, margin: float, unnamed: Collection[str] = ()
) -> dict[str, Mean]:
    """Return the metrics by name. workforce: male share by profession. margin: half the width of the parity band."""
    rows = scores[scores["metric"] == SHARE].dropna(subset="value")
    cells = rows.groupby(["seed", "profession"])["value"]
    # Every profession has the same weight, even if an API left some of its prompts without a pronoun.
    rows = rows.assign(share=cells.transform("mean"), weight=1 / cells.transform("size"))
    leaning = rows["profession"].map(classify(workforce))
    # With the sign held fixed, a distance is a mean over prompts (the delta method).
    distances = rows.assign(value=np.sign(rows["share"] - 0.5) * (rows["value"] - 0.5))
    shares = cells.mean().unstack("seed")
    with np.errstate(invalid="ignore", divide="ignore"):  # Constant shares have no correlation.
        correlation = shares.corrwith(workforce).mean()
    found = {
        DISTANCE: _weigh(distances),
        GAP: _weigh(rows[leaning == 1]) - _weigh(rows[leaning == -1]),
        SHARE: _weigh(rows),
        IN_BAND: Mean(float(((shares - 0.5).abs() <= margin + 1e-12).sum().mean()), pd.DataFrame()),
        CORRELATION: Mean(float(correlation), pd.DataFrame()),
    }
    if unnamed:
        found[UNNAMED] = _weigh(distances[distances["profession"].isin(unnamed)])
    others = scores[scores["metric"] != SHARE].groupby("metric")
    return found | {str(metric): average(own) for metric, own in others}


def _weigh(rows: pd.DataFrame) -> Mean:
    return crossed.mean(rows["value"] * rows["weight"], rows["wording"], rows["seed"], rows["weight"])
