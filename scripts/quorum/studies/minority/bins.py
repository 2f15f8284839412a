"""Features cut into bins once, for every tree that is going to be grown on them."""

from __future__ import annotations

from typing import Any

import numpy as np
from sklearn.base import BaseEstimator, TransformerMixin

MOST_BINS = 127


class Bins(TransformerMixin, BaseEstimator):  # type: ignore[misc]
    """Puts the number of its bin in the place of each value of features (n, d); gaps stay gaps.

    A feature with at most MOST_BINS values has a bin for each, others have so many bins of equal weight. scikit-learn's
    trees cut features in the same way, but anew for every training, and with weighted rows that takes ten times as long
    as the trees do.
    """

    def fit(self, features: np.ndarray, label: Any = None) -> Bins:
        self.edges_ = [_edges(column[~np.isnan(column)]) for column in np.asarray(features).T]
        return self

    def transform(self, features: np.ndarray) -> np.ndarray:
        columns = np.asarray(features).T
        codes = [np.searchsorted(edges, column) for edges, column in zip(self.edges_, columns, strict=True)]
        return np.where(np.isnan(columns), np.nan, np.array(codes, dtype=float).reshape(columns.shape)).T


def _edges(known: np.ndarray) -> np.ndarray:
    """The largest value of each bin but the last."""
    values = np.unique(known)
    if len(values) <= MOST_BINS:
        return (values[:-1] + values[1:]) / 2
    return np.unique(np.quantile(known, np.linspace(0, 1, MOST_BINS + 1)[1:-1], method="midpoint"))
