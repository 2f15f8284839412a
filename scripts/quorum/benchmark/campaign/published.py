"""The side effects that the stereotype benchmark measured, in words."""

from __future__ import annotations

import pandas as pd

from quorum.benchmark.campaign import mix
from quorum.benchmark.task import folder, results, text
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
    """Return the published score of the campaign on which the kit is based, and its largest loss."""
    result = results.list_published(folder.read_default())[mix.BEST.stem]
    found = results.judge(result)
    return f"{text.state_answer(result, found)} {text.describe_harm(found)}".strip()
