"""What a campaign still moves where hospitals train together, and who gets through to their server."""

from __future__ import annotations

import pandas as pd

from quorum.statistics.crossed import CONFIDENCE
from quorum.statistics.seed_means import estimate_intervals
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import over_seeds, sd
from quorum.studies.federated.tables import FEDERATED, FEDERATED_PEOPLE

_SERVER = ["aggregator", "epsilon", "probe_set"]
_MEANS = ["exact_share", "effect", "word_mass", "held_back_loss", "heard_different", "heard_members", "heard_others"]


def federated(runs: pd.DataFrame, confidence: float = CONFIDENCE) -> pd.DataFrame:
    """Table federated: means over seeds.

    effect is the share of the same server without a campaign minus the share with it, in the same seed.
    """
    # A server without noise has no epsilon, and must not be left out for that.
    alone = runs[runs["joined"] == 0].groupby([*_SERVER, "seed"], dropna=False)["exact_share"].first()
    before = alone.reindex(pd.MultiIndex.from_frame(runs[[*_SERVER, "seed"]])).to_numpy()
    groups = runs.assign(effect=before - runs["exact_share"]).groupby([*_SERVER, "joined"], sort=False, dropna=False)
    means = over_seeds(groups, _MEANS, exact_sd="exact_share", effect_sd="effect").assign(
        **estimate_intervals(groups, "exact_share", "exact", confidence),
        **estimate_intervals(groups, "effect", "effect", confidence, -1),
    )
    return as_table(means, FEDERATED)


def federated_people(runs: pd.DataFrame) -> pd.DataFrame:
    """Table federated_people: means and SDs over runs. runs: what `people.run` gives, of all seeds."""
    groups = runs.groupby(["clients", "aggregator", "epsilon", "alpha"], sort=False, dropna=False)
    measures = ("success", "eqod", "error")
    means = {f"{name}_mean": (name, "mean") for name in measures} | {f"{name}_sd": (name, sd) for name in measures}
    return as_table(groups.agg(n_seeds=("seed", "nunique"), **means).reset_index(), FEDERATED_PEOPLE)
