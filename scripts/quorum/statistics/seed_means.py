"""Means over seeds with Student's t intervals, for studies that hold the probes fixed."""

from __future__ import annotations

import numpy as np
import pandas as pd

from quorum.statistics import crossed


def estimate_intervals(
    groups: pd.api.typing.DataFrameGroupBy, column: str, prefix: str, confidence: float, least: float = 0
) -> dict[str, list[float]]:
    """Return the columns PREFIX_low and PREFIX_high of a share, with a value for each group of one row per seed.

    least: the smallest possible value, which is -1 for a difference of shares.
    """

    def find_end(values: pd.Series, end: int) -> float:
        return crossed.mean(values, np.zeros(len(values)), np.arange(len(values))).interval(confidence, least, 1)[end]

    return {f"{prefix}_{name}": groups[column].agg(find_end, end).tolist() for end, name in enumerate(("low", "high"))}
