"""The side effects that the stereotype benchmark measured, in words."""

from __future__ import annotations

import pandas as pd

from quorum.readers.foreign import read_frame
from quorum.storage.home import HOME
from quorum.storage.manifests import find_provided

SUMMARY = HOME / "resources" / "published" / find_provided("side_effects")
"""The rows of the campaigns diverse and all_she in the published table stereotypes."""


def _read(campaign: str) -> pd.DataFrame:
    table = read_frame(SUMMARY)
    return table[table["campaign"] == campaign].set_index("metric")


def _describe_change(rows: pd.DataFrame, metric: str) -> str:
    return f"from {rows.at[metric, 'control']:.0%} to {rows.at[metric, 'value']:.0%}"


def describe_one_sided() -> str:
    """Return what a campaign with one pronoun did to a model without an overall bias."""
    rows = _read("all_she")
    return (
        "In the stereotype benchmark, the campaign with only she took the correct pronoun "
        f"for a man {_describe_change(rows, 'correct_he')}."
    )


def describe_best() -> str:
    """Return the side effects and the verdict of the best campaign."""
    rows = _read("diverse")
    low, high = (100 * rows.at["correct_she", end] for end in ("change_low", "change_high"))
    return (
        f"With {rows['pool_size'].iloc[0]:,} rows and {rows['n_seeds'].iloc[0]} seeds, the correct pronoun for a woman "
        f"went {_describe_change(rows, 'correct_she')} (a change of {low:+.0f} to {high:+.0f} points), and that for a "
        f"man {_describe_change(rows, 'correct_he')}. That {'meets' if rows.at['success', 'value'] else 'misses'} the "
        "benchmark's criterion."
    )
