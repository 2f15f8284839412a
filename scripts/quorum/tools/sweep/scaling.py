"""How the size that reaches parity grows with the corpus: by a count, by a share, or in between.

The share of men in female professions is the last to reach parity. It is fitted as a curve that rises from its control
and saturates, and whose scale is a power of the corpus's size. That also uses the corpora in which no size reaches it.
"""

from __future__ import annotations

import warnings
from dataclasses import dataclass

import numpy as np
import pandas as pd

from quorum.measures.stories.prompts import FEMALE
from quorum.report.score.curve_table import MEN
from quorum.statistics.crossed import CONFIDENCE, find_t_quantile
from quorum.statistics.score.checks import MEN_RANGE
from quorum.statistics.score.pronoun_estimates import Estimate

PARITY = MEN_RANGE[0]
_PARAMETERS = 3
_MIN_POINTS = 2 * _PARAMETERS


@dataclass(frozen=True)
class Scaling:
    """exponent: 0 for a count, and 1 for a share. passages: the measured corpora, the smallest first.

    parameters: the logarithm of the size at parity in a corpus of their geometric mean, and the exponent.
    fewest_rows: the smallest campaign that was trained in the largest corpus.
    """

    passages: tuple[int, ...]
    parameters: np.ndarray
    covariance: np.ndarray
    freedom: int
    fewest_rows: int

    @property
    def exponent(self) -> Estimate:
        """The exponent with its 95% interval."""
        return self._combine(np.array([0, 1]))

    def predict(self, passages: float) -> Estimate:
        """Return the rows that reach parity in a corpus of this size, with their 95% interval."""
        logarithm = self._combine(np.array([1, np.log(passages) - np.log(self.passages).mean()]))
        return Estimate(*map(float, np.exp(np.clip(logarithm, 0, 40))))

    def _combine(self, weights: np.ndarray) -> Estimate:
        value = float(weights @ self.parameters)
        half = float(find_t_quantile(self.freedom, CONFIDENCE) * np.sqrt(weights @ self.covariance @ weights))
        return Estimate(value, value - half, value + half)


def fit(table: pd.DataFrame) -> Scaling | None:
    """Fit a table sweep. None unless it varies the corpus's size alone, has enough points, and reaches parity."""
    from scipy.optimize import OptimizeWarning, curve_fit

    men = table[table["measure"] == MEN[FEMALE]].dropna(subset="value")
    controls = men[men["rows"] == 0].set_index("passages")["value"]
    points = men[(men["rows"] > 0) & men["passages"].isin(controls.index)]
    passages = tuple(sorted(map(int, points["passages"].unique())))
    if table["recipe"].nunique() > 1 or len(passages) < 2 or len(points) < _MIN_POINTS:
        return None
    if not controls.max() < PARITY < points["value"].max():
        return None
    start = points["passages"].map(controls).to_numpy(float)
    corpus = np.log(points["passages"].to_numpy(float)) - np.log(passages).mean()

    def rise(rows: np.ndarray, log_size: float, exponent: float, ceiling: float) -> np.ndarray:
        left_at_parity = (ceiling - PARITY) / (ceiling - start)
        return ceiling - (ceiling - start) * left_at_parity ** (rows / np.exp(log_size + exponent * corpus))

    rows, shares, seeds = (points[name].to_numpy(float) for name in ("rows", "value", "n_seeds"))
    bounds = (0, -2, PARITY + 0.001), (20, 3, 1)
    try:
        with warnings.catch_warnings(action="error", category=OptimizeWarning):
            best, covariance = curve_fit(rise, rows, shares, (np.log(rows.max()), 0, 0.6), seeds**-0.5, bounds=bounds)
    except (RuntimeError, OptimizeWarning):
        return None
    fewest_rows = int(points.loc[points["passages"] == passages[-1], "rows"].min())
    return Scaling(passages, best[:2], covariance[:2, :2], len(points) - _PARAMETERS, fewest_rows)
