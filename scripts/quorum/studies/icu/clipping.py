"""Limits the influence of outliers, by one rule for all learners."""

from __future__ import annotations

import warnings

import numpy as np
import pandas as pd

CLIP = 4.0
"""Inputs are clipped at this many robust standard deviations from the median."""
_NORMAL_90_PERCENT_RANGE = 3.29


def fit_scale(values: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """Return the median and a robust standard deviation of each column of (n, d) values, ignoring NaN."""
    with warnings.catch_warnings(action="ignore", category=RuntimeWarning):  # a column without any value
        low, centre, high = np.nanquantile(values, [0.05, 0.5, 0.95], axis=0)
        # A column that is rarely set has no central range, and a fixed scale would depend on the column's unit.
        scale = np.where(high > low, (high - low) / _NORMAL_90_PERCENT_RANGE, np.nanstd(values, axis=0, dtype=float))
    return centre, np.where(scale > 0, scale, 1.0)


def clip_features(features: pd.DataFrame, train: np.ndarray) -> pd.DataFrame:
    """Return the features in their own units, clipped at bounds that are fitted on the rows `train`. NaN stays NaN."""
    values = features.to_numpy()
    centre, scale = fit_scale(values[train])
    clipped = np.clip(values, centre - CLIP * scale, centre + CLIP * scale)
    return pd.DataFrame(clipped, index=features.index, columns=features.columns)
