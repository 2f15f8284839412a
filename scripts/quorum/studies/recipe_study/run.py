"""The trainings of the recipe study: one corpus and one campaign, learned by one recipe."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from typing import Any

import pandas as pd

from quorum.models.local import LocalModel
from quorum.studies.bargaining.uptake.trials import Trials
from quorum.studies.firm_study import run as firm_sizes
from quorum.training.fine_tune import ALL, Schedule


def resolve(recipe: Mapping[str, Any], model: LocalModel) -> Schedule:
    """The recipe as a schedule, with the model's depth in place of `layers: all`."""
    layers = model.network.config.num_hidden_layers if recipe["layers"] == ALL else recipe["layers"]
    return Schedule(**{**recipe, "layers": layers})


def sweep(
    trials: Trials,
    background: pd.DataFrame,
    pool: pd.DataFrame,
    background_size: int,
    ratios: Sequence[float],
    parity_margin: float,
) -> pd.DataFrame:
    """A frame of table `recipe_runs` without the recipe's name: no campaign, then larger ones until parity."""
    start, edge = time.process_time(), 0.5 + parity_margin
    runs = firm_sizes.trace(
        trials, background, pool, [background_size], ratios, ["equal_epochs"], 0, edge, with_baseline=True
    )
    described = {name: getattr(trials.schedule, name) for name in ("method", "loss", "layers", "learning_rate")}
    seconds = (time.process_time() - start) / runs["pool_size"].nunique()
    return runs.drop(columns="training").assign(**described, seconds=seconds)
