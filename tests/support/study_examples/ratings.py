"""Example rows for the tables of ratings."""

import pandas as pd
from fake_schema import every


def rows():
    sweeps = every(condition=("main", "capped"), method=["kto"], ordinary_ratings=[100], is_sweep=[True])
    baseline = every(condition=["baseline"], method=["kto"], ordinary_ratings=[0], is_sweep=[False])
    return {
        "ratings": pd.concat([baseline, sweeps]).assign(tipping_ratings=[None, 70.0, 200.0], n_already=0, n_never=0),
        "rating_rounds": every(policy=("always", "stopping"), round=(0, 1, 2)),
    }
