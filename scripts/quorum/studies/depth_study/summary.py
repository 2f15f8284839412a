"""The tables depth_study and learning_curve: means over seeds."""

from __future__ import annotations

from functools import partial

import pandas as pd

_COMPARED = {"learning_curve": ["epochs"], "depth_study": ["layers", "matrices", "learning_rate", "style", "pool_size"]}


def over_seeds(traces: pd.DataFrame, name: str, background_share: float) -> pd.DataFrame:
    """Table learning_curve, what the length of training decides, or depth_study, what depth, matrices and learning rate
    decide: means over seeds."""
    groups = traces.groupby([*_COMPARED[name], "probe_set"])
    means = groups[["exact_share", "word_mass", "loss", "held_back_loss", "seconds"]].mean()
    return means.assign(
        steps=groups["steps"].first(),
        n_seeds=groups["seed"].nunique(),
        exact_sd=groups["exact_share"].std(),
        background_share=background_share,
    ).reset_index()


depth_study = partial(over_seeds, name="depth_study")
