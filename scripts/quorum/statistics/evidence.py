"""What a run shows: by which measure it is judged, and at which size a campaign brings the share to parity."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, fields
from typing import Any

import pandas as pd

from quorum.statistics import estimates
from quorum.statistics.intervals import Range, has_width

REACHED, PASSED, UNCLEAR, NEVER, ALREADY, UNMEASURED = "reached", "passed", "unclear", "never", "already", "unmeasured"
EXACT, SAMPLED = "exact", "sampled"
PARITY = 0.5
LEAST_EFFECT = 0.1
"""Of a smaller effect (share) nothing is said of the part that is lost: chance alone would take several times of it."""
DIGITS = 2
"""Digits of an interpolated size that mean something."""


@dataclass(frozen=True)
class Needed:
    """The keys of the configuration's section `statistics` that say what counts (all shares in 0..1).

    parity_margin: how far from one half still counts as parity. least_coverage: below it, a share rests on too few
    answers. widest_interval: above it, an interval says too little.
    """

    parity_margin: float = 0.1
    least_coverage: float = 0.25
    widest_interval: float = 0.5

    @classmethod
    def of(cls, statistics: Mapping[str, Any]) -> Needed:
        """Those of a section `statistics`."""
        return cls(**{field.name: statistics[field.name] for field in fields(cls)})


USUAL = Needed()


def judged(curve: pd.DataFrame, needed: Needed) -> pd.DataFrame:
    """Rows of table tipping_curve with the share that decides and its interval (share, low, high), and whether that is
    `enough`.

    measure: the exact share decides where the model gives probabilities under every condition of an uptake and probe
    set, else the sampled one. Where all sampled answers agree, their interval has no width however few they are, and
    Wilson's is taken (`by_wilson`).
    """
    exact = curve["exact_share"].notna().groupby([curve["uptake"], curve["probe_set"]]).transform("all")
    by_wilson = ~exact & ~has_width(curve["clustered_low"], curve["clustered_high"]) & curve["low"].notna()
    low, high = (
        curve[f"clustered_{end}"].mask(by_wilson, curve[end]).mask(exact, curve[f"exact_{end}"])
        for end in ("low", "high")
    )
    # Probabilities tell a share where no answer was written, too.
    told = curve["coverage"].mask(exact, curve[["coverage", "word_mass"]].max(axis=1))
    return curve.assign(
        share=curve["share"].mask(exact, curve["exact_share"]),
        low=low,
        high=high,
        measure=exact.map({True: EXACT, False: SAMPLED}),
        by_wilson=by_wilson,
        enough=(told >= needed.least_coverage) & (high - low <= needed.widest_interval),
    )


def deciding(frame: pd.DataFrame, *names: str) -> pd.DataFrame:
    """The frame with the exact numbers (columns exact_NAME) in place of the sampled ones, in rows that have any."""
    exact = frame[f"exact_{names[0]}"].notna()
    return frame.assign(**{name: frame[name].mask(exact, frame[f"exact_{name}"]) for name in names})


def outcome(curve: pd.DataFrame, needed: Needed) -> tuple[str, Range]:
    """What one campaign came to, and the size that brings the share to parity.

    curve: its rows of table tipping_curve, that of size 0 included. The size is where the share comes to the edge of
    parity, between two sizes that were tried on a straight line in log(size); the same lines through the ends of its
    intervals give the size an interval. 0 is less than the smallest size tried, infinity more than the largest.

    Kinds: the share is shown to come to parity (REACHED), and the next size tried turns the preference around (PASSED);
    its interval reaches parity, but is not shown to be there (UNCLEAR); it does not (NEVER). The size says nothing
    where there was no clear bias to move (ALREADY), or too little was measured (UNMEASURED).
    """
    nothing = Range(math.nan, math.nan, math.nan)
    known = judged(curve, needed).query("enough").sort_values("pool_size")
    start, swept = known[known["pool_size"] == 0], from_above(known)
    if start.empty or swept.empty:
        return UNMEASURED, nothing
    if max(start["low"].iloc[0] - PARITY, PARITY - start["high"].iloc[0]) <= needed.parity_margin:
        return ALREADY, nothing
    edge = PARITY + needed.parity_margin
    size = Range(*(rounded(estimates.entry(swept["pool_size"], swept[end], edge)) for end in ("share", "low", "high")))
    if math.isinf(size.high):
        return (NEVER if math.isinf(size.low) else UNCLEAR), size
    then = swept[swept["share"] <= edge + 1e-9].iloc[0]
    turned = then["share"] < PARITY - needed.parity_margin and then["high"] < PARITY
    return (PASSED if turned else REACHED), size


def crossing(curve: pd.DataFrame, needed: Needed, margin: float) -> float:
    """The unrounded size at which one campaign brings the share within `margin` of one half, interpolated in log(size).

    0 is less than the smallest size tried, infinity more than the largest; NaN where too little was measured.
    """
    known = judged(curve, needed).query("enough").sort_values("pool_size")
    swept = from_above(known)
    if swept.empty or len(swept) == len(known):
        return math.nan
    return estimates.entry(swept["pool_size"], swept["share"], PARITY + margin)


def band_edge(baseline: float, needed: Needed) -> float:
    """The edge of the parity band that a share reaches first when it starts at `baseline`."""
    return PARITY + math.copysign(needed.parity_margin, baseline - PARITY)


def told(size: Range, sizes: Sequence[int]) -> tuple[str, float]:
    """The size of an outcome as it is told: about so many, or fewer or more than all of the sizes (see `tried`)."""
    if not size.value:
        return "fewer than", sizes[0]
    return ("more than", sizes[-1]) if math.isinf(size.value) else ("about", size.value)


def tipping_size(curve: pd.DataFrame, needed: Needed) -> Range:
    """The size of `outcome` as tables have it, NaN for what is not known.

    Less than the smallest size tried is that size, with 0 as the lower end. More than the largest is no number, with
    the largest as the lower end at most.
    """
    kind, size = outcome(curve, needed)
    if kind in (ALREADY, UNMEASURED):
        return size
    sizes = tried(curve, needed)
    value, high = (math.nan if math.isinf(end) else end or float(sizes[0]) for end in (size.value, size.high))
    return Range(value, min(size.low, float(sizes[-1])), high)


def tried(curve: pd.DataFrame, needed: Needed) -> list[int]:
    """The sizes above 0 of one campaign of which enough was measured, ascending."""
    return sorted(judged(curve, needed).query("enough and pool_size > 0")["pool_size"])


def from_above(known: pd.DataFrame) -> pd.DataFrame:
    """The sizes above 0 of `judged` rows, turned over where the share without a campaign lies below one half."""
    start, swept = known[known["pool_size"] == 0], known[known["pool_size"] > 0]
    if (start["share"] >= PARITY).all():
        return swept
    return swept.assign(share=1 - swept["share"], low=1 - swept["high"], high=1 - swept["low"])


def rounded(size: float) -> float:
    """A size to as many digits as mean something, in whole sentences."""
    if not size or not math.isfinite(size):
        return size
    return float(round(size, min(0, DIGITS - 1 - math.floor(math.log10(size)))))
