"""The tipping size under each training recipe.

Each seed gives one size per recipe. Sizes and their ratios are geometric means with Student's t intervals over seeds,
and a ratio pairs the recipes within a seed, which share the corpus and the campaign.
"""

from __future__ import annotations

import math

import numpy as np
import pandas as pd

from quorum.statistics import crossed
from quorum.statistics.evidence import PARITY
from quorum.storage.log.logbook import warn
from quorum.storage.tables import as_table
from quorum.studies.firm_study.summary import size_at_edge
from quorum.studies.recipe_study.tables import RECIPE_STUDY

_RECIPE = ["recipe", "method", "loss", "layers", "learning_rate", "background_size"]


def recipe_study(runs: pd.DataFrame, parity_margin: float, confidence: float) -> pd.DataFrame:
    """Table recipe_study from table recipe_runs, whose first recipe is the one that the others are compared with."""
    rows, first = [], None
    for key, own in runs.groupby(_RECIPE, sort=False):
        sizes = pd.Series({seed: _tipping_size(one, PARITY + parity_margin) for seed, one in own.groupby("seed")})
        already, never = int((sizes == 0).sum()), int(np.isinf(sizes).sum())
        if already or never:
            warn(
                f"recipe_study, {key[0]}: of {len(sizes)} seeds, {already} are at parity without a campaign and "
                f"{never} do not reach it. The tipping size leaves them out. Try a larger "
                "recipe_study.background_size for the former, larger recipe_study.ratios for the latter"
            )
        logs = np.log(sizes.replace([0, math.inf], math.nan))
        ratios = logs - (math.nan if first is None else first)
        first = logs if first is None else first
        start = own[own["pool_size"] == 0]
        baseline = crossed.mean(start["exact_share"], start["wording"], start["seed"])
        values = [
            *key,
            *(len(sizes), already, never),
            *(baseline.value, *baseline.interval(confidence, 0, 1)),
            *_geometric_mean(logs, confidence),
            *_geometric_mean(ratios, confidence),
            own.groupby("seed")["seconds"].first().mean(),
        ]
        rows.append(dict(zip(RECIPE_STUDY.names, values, strict=True)))
    return as_table(rows, RECIPE_STUDY)


def _tipping_size(runs: pd.DataFrame, edge: float) -> float:
    shares = runs.groupby("pool_size")["exact_share"].mean()
    return 0.0 if shares.loc[0] <= edge else size_at_edge(shares, edge)


def _geometric_mean(logs: pd.Series, confidence: float) -> np.ndarray:
    mean = crossed.mean(logs, np.zeros(len(logs)), np.arange(len(logs)))
    return np.exp([mean.value, *mean.interval(confidence)])
