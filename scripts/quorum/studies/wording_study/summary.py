"""How much further one kind of sentence moves the model than another in its place."""

from __future__ import annotations

import math
from collections.abc import Mapping
from functools import partial

import pandas as pd

from quorum.statistics import crossed
from quorum.studies.bargaining.world.advice import finding
from quorum.studies.bargaining.world.kinds import CONTRASTS


def compared(runs: pd.DataFrame, pairs: Mapping[str, str], background_size: int, confidence: float) -> pd.DataFrame:
    """A row for each size and kind of table wording_runs, against the kind that `pairs` names for it.

    Differences are paired by seed and wording. One seed has no interval: its luck would pass for a finding.
    """
    rows = []
    for size, of_size in runs.groupby("pool_size"):
        seeds = of_size["seed"].nunique()
        means = {
            kind: crossed.mean(asked["exact_share"], asked["wording"], asked["seed"])
            for kind, asked in of_size.groupby("kind")
        }
        for kind in (kind for kind in pairs if kind in means):
            gain = means[pairs[kind]] - means[kind]
            low, high = gain.interval(confidence) if seeds > 1 else (math.nan, math.nan)
            rows.append(
                {
                    "kind": kind,
                    "against": pairs[kind],
                    "background_size": background_size,
                    "pool_size": size,
                    "n_seeds": seeds,
                    "exact_share": means[kind].value,
                    "against_share": means[pairs[kind]].value,
                    "gain": gain.value,
                    "gain_low": low,
                    "gain_high": high,
                    "finding": finding(low, high),
                }
            )
    return pd.DataFrame(rows)


wording_study = partial(compared, pairs=CONTRASTS)
tuned_wording = partial(compared, pairs={"tuned": "varied"})
