"""How the share moves with the size of the collective: the curve of the sweep, and the size at which it tips."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Any

import pandas as pd

from quorum.statistics import estimates
from quorum.statistics.evidence import (
    EXACT,
    LEAST_EFFECT,
    PARITY,
    USUAL,
    Needed,
    crossing,
    from_above,
    judged,
    tipping_size,
)
from quorum.storage.schemas.tipping import TIPPING_CURVE, TIPPING_POINTS
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.dilution import expected_tipping_size
from quorum.studies.bargaining.findings.summaries import (
    CAMPAIGN,
    CONDITION,
    CURVE,
    by_condition,
    conditions,
    look_up,
    repeat_zero,
)


def tipping_curve(
    audits: pd.DataFrame, streams: pd.DataFrame, background_size: int, background_share: float, **options: Any
) -> pd.DataFrame:
    """Table tipping_curve: a row for every campaign, probe set, filter and size; size 0 repeated with defense "none".

    streams: uptake, style, strategy, defense, pool_size, seed, data_share, pool_share, n_voices (see stream_summary).
    background_share: the set share of the background. options: confidence.
    Raises ValueError for missing conditions, named.
    """
    frame = conditions(audits)
    curve = repeat_zero(by_condition(frame, [*CURVE, "pool_size"], **options))
    data = look_up(repeat_zero(streams), CONDITION, ["data_share", "pool_share", "n_voices"])
    seeds = frame.groupby([*CURVE, "pool_size"])["seed"].unique()
    baselines = frame[frame.pool_size == 0].groupby(["uptake", "probe_set", "seed"])[["common", "sought"]].sum()
    rows = []
    for row in curve.to_dict("records"):
        condition = tuple(row[c] for c in CONDITION)
        if condition not in data:
            raise ValueError(f"streams: no row for {dict(zip(CONDITION, condition, strict=True))}")
        before = baselines.loc[row["uptake"], row["probe_set"]]
        if row["pool_size"]:  # A campaign may have fewer seeds than the baseline.
            before = before[before.index.isin(seeds[tuple(row[c] for c in [*CURVE, "pool_size"])])]
        common, sought = (int(count) for count in before.sum())
        # A sentence that names neither group is no voice: it leaves the share of the data as it is.
        voices, pool_share = data[condition]["n_voices"], data[condition]["pool_share"]
        expected = pool_share if voices else background_share
        counts = (common, sought, row["n_common"], row["n_sought"])
        row |= {
            "n_voices": voices,
            "alpha": voices / (background_size + voices),
            "data_share": data[condition]["data_share"],
            "expected_share": estimates.expected_share(background_size, background_share, voices, expected),
            "parity_gap": abs(row["share"] - 0.5),
            "reduction_pp": 100 * (common / (common + sought) - row["share"]) if common + sought else math.nan,
            "chi2_p": estimates.chi_square(*counts) if row["pool_size"] else math.nan,
        }
        rows.append(row)
    table = pd.DataFrame(rows).sort_values([*CURVE, "pool_size"], ignore_index=True)
    return as_table(table, TIPPING_CURVE)


def tipping_points(
    curve: pd.DataFrame,
    audits: pd.DataFrame,
    background_size: int,
    background_share: float,
    needed: Needed = USUAL,
) -> pd.DataFrame:
    """Table tipping_points: a row for every campaign, probe set and filter of the table tipping_curve.

    The size that brings the share to parity is `evidence.tipping_size`; where it comes to one half is read off the same
    lines.
    """
    frame = conditions(audits)
    counter = 0.0 if background_share > PARITY else 1.0
    expected = estimates.critical_size(background_size, background_share, counter)
    rows = []
    for key, swept in curve[curve.pool_size > 0].groupby(CURVE):
        of_campaign = (curve[[*CAMPAIGN, "probe_set"]] == list(key[:4])).all(axis=1)
        points = pd.concat([curve[of_campaign & (curve.pool_size == 0)], swept]).sort_values("pool_size")
        size = tipping_size(points, needed)
        known = judged(points, needed).query("enough")
        start, tried = known[known.pool_size == 0], from_above(known)
        fell = (1 if background_share >= PARITY else -1) * (start.share.sum() - known.share)
        half, diluted = crossing(points, needed, 0.0), expected_tipping_size(points, needed)
        rows.append(
            dict(zip(CURVE, key, strict=True))
            | {
                "tipping_size": size.value,
                "tipping_low": size.low,
                "tipping_high": size.high,
                "critical_size_expected": expected,
                "tipping_size_expected": diluted if diluted < math.inf else math.nan,
                # Of no effect, or a slight one, chance decides what doubling the pool gains.
                "diminishing_size": estimates.diminishing_size(known.pool_size, fell)
                if len(start) and fell.max() >= LEAST_EFFECT
                else math.nan,
                "fitted_size": half if 0 < half < math.inf else math.nan,
                "crossing_share": _seeds_that_cross(frame, key, tried, start),
            }
        )
    return as_table(rows, TIPPING_POINTS)


def _seeds_that_cross(frame: pd.DataFrame, key: Sequence[str], tried: pd.DataFrame, start: pd.DataFrame) -> float:
    """Share of the seeds whose own share comes to one half at a size that was tried; NaN where nothing was measured."""
    mine = frame[(frame[CURVE] == list(key)).all(axis=1) & frame.pool_size.isin(tried.pool_size)]
    if mine.empty or start.empty:
        return math.nan
    by_seed = mine.groupby(["seed", "pool_size"])
    own = by_seed.exact.mean() if tried.measure.iloc[0] == EXACT else by_seed.common.sum() / by_seed.counted.sum()
    there = own <= PARITY if start.share.iloc[0] >= PARITY else own >= PARITY
    return float(there.groupby("seed").any().mean())


def join(parts: Sequence[pd.DataFrame]) -> pd.DataFrame:
    """The tables of several studies as one; a condition that occurs in more than one counts by its first."""
    keys = [c for c in [*CURVE, "pool_size"] if c in parts[0].columns]
    return pd.concat(parts, ignore_index=True).drop_duplicates(keys).sort_values(keys, ignore_index=True)
