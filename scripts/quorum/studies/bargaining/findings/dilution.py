"""What arithmetic on the corpus predicts: the tipping size of a model that only reproduces its training data."""

from __future__ import annotations

import math

import pandas as pd

from quorum.statistics import estimates
from quorum.statistics.evidence import PARITY, Needed, band_edge


def expected_tipping_size(curve: pd.DataFrame, needed: Needed) -> float:
    """The campaign size that brings the share of the corpus itself to the edge of the parity band.

    curve: the rows of table tipping_curve for one campaign and probe set. 0 if the corpus is in the band without a
    campaign; infinity if no size of this campaign brings it there; NaN if the curve does not say.
    """
    curve = curve.reindex(columns=["strategy", "pool_size", "alpha", "expected_share"])
    start = curve[curve["pool_size"] == 0]
    swept = curve[(curve["pool_size"] > 0) & (curve["alpha"] > 0) & (curve["alpha"] < 1)]
    if start.empty or swept.empty:
        return math.nan
    share, last = start["expected_share"].iloc[0], swept.sort_values("pool_size").iloc[-1]
    if abs(share - PARITY) <= needed.parity_margin + 1e-9:
        return 0.0
    alpha = last["alpha"]
    # In campaign sentences, of which some may name no group or be rejected by a filter.
    corpus = last["pool_size"] * (1 - alpha) / alpha
    pool_share = (last["expected_share"] - (1 - alpha) * share) / alpha
    if last["strategy"] in ("parity", "counter"):
        # Both name one group only until the corpus is balanced, which is past the edge of the band.
        pool_share = float(share < PARITY)
    size = estimates.critical_size(corpus, share, pool_share, band_edge(share, needed))
    return math.inf if math.isnan(size) else size
