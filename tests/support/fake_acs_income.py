"""Synthetic rows with the columns of ACS-Income."""

import numpy as np
import pandas as pd


def draw_rows(size):
    rng = np.random.default_rng(0)
    levels = {"COW": range(1, 9), "MAR": range(1, 6), "OCCP": [10, 2310, 4720], "POBP": [6, 36], "RELP": range(3)}
    levels |= {"SEX": [1, 2], "AGEP": range(17, 80), "SCHL": range(1, 25), "WKHP": range(1, 60)}
    rows = pd.DataFrame({name: rng.choice(values, size).astype(float) for name, values in levels.items()})
    rows["RAC1P"] = rng.choice([0, 1, 5], size, p=[0.6, 0.3, 0.1])
    return rows.assign(PINCP=(rows["SCHL"] - 5 * (rows["RAC1P"] == 1) + 4 * rng.normal(size=size) > 12).astype(int))
