"""Tipping curves and filter results for tests of the planner."""

from __future__ import annotations

import math

import numpy as np
import pandas as pd
from fake_filters import filter_tables
from fake_schema import filled

POINT = {
    "uptake": "fine_tune",
    "style": "varied",
    "strategy": "parity",
    "probe_set": "held_out",
    "defense": "none",
    "tipping_size": 2000.0,
    "tipping_low": 1500.0,
    "tipping_high": 2400.0,
    "critical_size_expected": 1000.0,
    "diminishing_size": np.nan,
    "fitted_size": np.nan,
    "crossing_share": 0.0,
}
SWEPT = (0, 1000, 4000)
# On straight lines in log(size) the share comes to 60% at 2,000, and the ends of its interval at 1,500 and 2,400.
AT_2000 = {
    "exact_share": (0.8, 0.7, 0.5),
    "exact_low": (0.7, *(0.6 + 0.2 * math.log(1500 / size, 4) for size in (1000, 4000))),
    "exact_high": (0.9, *(0.6 + 0.2 * math.log(2400 / size, 4) for size in (1000, 4000))),
}
FLAT = {"exact_share": 0.8, "exact_low": 0.7, "exact_high": 0.9}
EARLY = {"exact_share": (0.8, 0.5, 0.5), "exact_low": (0.7, 0.4, 0.4), "exact_high": (0.9, 0.55, 0.55)}


def curve(**changes: object) -> pd.DataFrame:
    """Table tipping_curve for a background of 1,000 at 0.75."""
    n = np.array(SWEPT)
    rows = pd.DataFrame(POINT | {"pool_size": n, "n_voices": n, "share": 0.8, "coverage": 0.9, "word_mass": 0.9})
    rows = filled("tipping_curve", rows, alpha=n / (1000 + n), expected_share=(750 + 0.2 * n) / (1000 + n))
    return rows.assign(**(AT_2000 | changes))


def half_passes(**changes: object) -> pd.DataFrame:
    """The cells of one filter that lets half of every campaign pass, in each of three seeds."""
    cells = filter_tables()["defense_grid"].query("style == 'varied' and defense == 'composite'")
    return cells.assign(**({"passed": 0.5, "passed_sd": 0.0} | changes))
