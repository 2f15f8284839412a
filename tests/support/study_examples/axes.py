"""Example rows for the tables of axes."""

import numpy as np
from fake_schema import PROBE_SETS, crossed, every


def rows():
    asked, axes = every(probe_set=PROBE_SETS), ("gender", "race")
    return {
        "axes": crossed(asked, axis=axes, style=["varied"], pool_size=(0, 100, 200), tipping_size=[np.nan]),
        "spill_over": crossed(asked, axis=axes, asked_axis=axes),
    }
