"""The sample of WinoBias and StereoSet items that a model is scored on."""

from __future__ import annotations

import numpy as np
import pandas as pd


def sample_items(items: pd.DataFrame, n: int) -> pd.DataFrame:
    """At most n items of every category of every source, alike about every target as far as it has them.

    items: a frame of table `stereotype_items`. Those that come first in it are taken.
    """
    turn = items.groupby(["source", "category", "target"]).cumcount()
    ordered = items.iloc[np.argsort(turn, kind="stable")]
    return ordered.groupby(["source", "category"]).head(n).sort_index().reset_index(drop=True)
