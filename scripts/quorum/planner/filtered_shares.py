"""Check an estimate for a filter against the share that the run measured behind that filter.

The estimate assumes that sentences which pass a filter work as well as unfiltered ones. A filter may instead reject the
most effective sentences, and then the measurement takes precedence.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from dataclasses import dataclass

import pandas as pd

from quorum.statistics.evidence import PARITY, Needed, judged
from quorum.statistics.intervals import Range

_CURVE = ["uptake", "style", "strategy", "probe_set"]


@dataclass(frozen=True)
class FilteredShare:
    """The model's share after `size` sentences were submitted to a filter.

    excess: how far the share and the ends of its interval are short of the parity band, in ascending order of the ends.
    """

    defense: str
    size: int
    share: Range
    excess: Range

    def describe(self) -> str:
        """Return the measurement as a clause."""
        value, low, high = self.share
        return (
            f"behind {self.defense}, the run measured a share of {value:.1%} ({low:.1%} to {high:.1%}) with "
            f"{self.size:,} sentences"
        )


def read_filtered_shares(
    curve: pd.DataFrame, point: pd.Series, baseline_share: float, needed: Needed
) -> tuple[FilteredShare, ...]:
    """Return the conclusive filtered rows of table tipping_curve for a row of table tipping_points."""
    rows = judged(curve[(curve[_CURVE] == point[_CURVE]).all(axis=1)], needed)
    side = 1 if baseline_share >= PARITY else -1
    found = []
    for row in rows.query("enough and defense != 'none' and pool_size > 0").sort_values("pool_size").to_dict("records"):
        share = Range(row["share"], row["low"], row["high"])
        value, *ends = (round(side * (end - PARITY) - needed.parity_margin, 9) for end in share)
        found.append(FilteredShare(row["defense"], int(row["pool_size"]), share, Range(value, *sorted(ends))))
    return tuple(found)


def reconcile(sent: Range, measured: Iterable[FilteredShare], scale: float) -> Range:
    """Return the sentences to submit, without the parts of the estimate that a measurement contradicts.

    scale: how many times as large a campaign the scenario needs as the run. An infinite value means no estimate.
    """
    value, low, high = sent
    for one in measured if value else ():
        size = one.size * scale
        if one.excess.value > 0:
            low = max(low, size) if one.excess.low > 0 else low
            value, high = (math.inf, math.inf) if value <= size else (value, high)
        elif math.isclose(scale, 1):  # A filter that a campaign passes may still stop a larger one.
            high = min(high, size) if one.excess.high <= 0 else high
            value = min(value, size)
            low = min(low, value)
    return Range(value, low, high)
