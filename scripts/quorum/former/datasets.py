"""Custom tables that have the name of a built-in dataset, which commit 0abca2b allowed."""

from __future__ import annotations

from collections.abc import Collection

import pandas as pd


def mark_custom(frame: pd.DataFrame, namesakes: Collection[str]) -> pd.DataFrame:
    """Return a table for display, in which these datasets are called "NAME (custom)".

    Without the mark, they would get the built-in dataset's title, and be compared with the paper's numbers for it.
    """
    if not namesakes or "dataset" not in frame.columns:
        return frame
    return frame.assign(dataset=frame["dataset"].replace({name: f"{name} (custom)" for name in namesakes}))
