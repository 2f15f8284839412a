"""The campaign that brings a firm's model to parity, by the firm's size, and the exponent with which it grows.

Every seed has a world of its own, and gives one size for each firm and one slope. Intervals are Student's over seeds,
in logarithms; the probes are held fixed.
"""

from __future__ import annotations

import math

import numpy as np
import pandas as pd

from quorum.statistics import crossed, estimates
from quorum.statistics.evidence import PARITY
from quorum.statistics.intervals import Range
from quorum.storage.log.logbook import warn
from quorum.storage.tables import as_table
from quorum.studies.firm_study.tables import FIRM_SCALING, FIRM_STUDY

_FIRM = ["model", "training", "background_size"]


def size_at_edge(shares: pd.Series, edge: float) -> float:
    """Where shares (by ascending size) first come to the edge: `estimates.entry`, and below the smallest campaign on a
    straight line from no campaign. 0 if the share is there without one, infinity if it is at no size."""
    swept = shares[shares.index > 0]
    if len(swept) and (size := estimates.entry(swept.index, swept, edge)):
        return size
    if shares.loc[0] <= edge:
        return 0.0
    return float(swept.index[0] * (shares.loc[0] - edge) / (shares.loc[0] - swept.iloc[0]))


def firm_study(runs: pd.DataFrame, parity_margin: float, confidence: float) -> pd.DataFrame:
    """Table firm_study out of table firm_runs, whose first model is the one that others are compared with."""
    firms = {key: own.set_index("seed") for key, own in _sizes(runs, parity_margin).groupby(_FIRM, sort=False)}
    rows = []
    for key, own in firms.items():
        first = firms.get((runs["model"].iloc[0], *key[1:]), own)
        more = own["log"] - (math.nan if first is own else first["log"])
        already, never = int((own["size"] == 0).sum()), int(np.isinf(own["size"]).sum())
        if already or never:
            warn(
                f"firm_study, {', '.join(map(str, key))}: of {len(own)} seeds, {already} are at parity without a "
                f"campaign and {never} do not reach it. Tipping sizes and exponents exclude them. Try larger "
                "firm_study.sizes for the former, larger firm_study.ratios for the latter"
            )
        sizes, times = (np.exp(_mean(values, confidence)) for values in (own["log"], more))
        without = runs[(runs[_FIRM] == list(key)).all(axis=1) & (runs["pool_size"] == 0)]
        baseline = np.clip(_mean(without.groupby("seed")["exact_share"].mean(), confidence), 0, 1)
        values = [*key, len(own), already, never, *sizes, *times, *baseline]
        rows.append(dict(zip(FIRM_STUDY.names, values, strict=True)))
    return as_table(rows, FIRM_STUDY)


def firm_scaling(runs: pd.DataFrame, parity_margin: float, confidence: float, loss: str | None = None) -> pd.DataFrame:
    """Table firm_scaling: the least-squares slope of log(campaign) in log(firm), as a mean over seeds."""
    rows = []
    for key, own in _sizes(runs, parity_margin).groupby(["model", "training"], sort=False):
        seeds = [one for _, one in own.dropna().groupby("seed") if len(one) > 1]
        slopes = pd.Series([np.polyfit(np.log(one["background_size"]), one["log"], 1)[0] for one in seeds])
        sizes = pd.concat(seeds or [own])["background_size"]
        values = [*key, sizes.min(), sizes.max(), len(seeds), *_mean(slopes, confidence), loss]
        rows.append(dict(zip(FIRM_SCALING.names, values, strict=True)))
    return as_table(rows, FIRM_SCALING)


def _sizes(runs: pd.DataFrame, margin: float) -> pd.DataFrame:
    """For each firm and seed the `size` at the edge of parity, and its `log` where it is a number above 0."""
    rows = [
        (*key, size_at_edge(asked.groupby("pool_size")["exact_share"].mean(), PARITY + margin))
        for key, asked in runs.groupby([*_FIRM, "seed"], sort=False)
    ]
    found = pd.DataFrame(rows, columns=[*_FIRM, "seed", "size"])
    return found.assign(log=np.log(found["size"].replace([0, math.inf], math.nan)))


def _mean(values: pd.Series, confidence: float) -> Range:
    found = crossed.mean(values, np.zeros(len(values)), np.arange(len(values)))
    return Range(found.value, *found.interval(confidence))
