"""The side effects of unfiltered campaigns on all of their seeds, at each size and at the tipping size."""

from __future__ import annotations

import math
from collections.abc import Mapping

import pandas as pd

from quorum.statistics.crossed import CONFIDENCE
from quorum.storage.schemas.side_effects import SIDE_EFFECTS
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import CAMPAIGN
from quorum.studies.bargaining.findings.utility import compare_scores, wordings_of


def side_effects(
    scores: pd.DataFrame, points: pd.DataFrame, base: pd.DataFrame | None = None, confidence: float = CONFIDENCE
) -> pd.DataFrame:
    """Table side_effects. scores: table utilities of the unfiltered study; points: its table tipping_points."""
    held_out = points[(points["probe_set"] == "held_out") & (points["defense"] == "none")]
    tipping_sizes = held_out.set_index(CAMPAIGN)["tipping_size"].dropna().to_dict()
    baselines = dict(list(scores[scores["pool_size"] == 0].groupby(["uptake", "metric"])))
    rows = []
    for (*campaign, metric), swept in scores[scores["pool_size"] > 0].groupby([*CAMPAIGN, "metric"]):
        trained = {int(size): part for size, part in swept.groupby("pool_size")}
        tipping = tipping_sizes.get(tuple(campaign))
        by_size = dict(trained)
        if tipping is not None and min(trained) < tipping < max(trained) and tipping not in trained:
            by_size[int(tipping)] = _interpolate(trained, tipping)
        for size, after in sorted(by_size.items()):
            rows.append(
                dict(zip(CAMPAIGN, campaign, strict=True))
                | {"pool_size": size, "at_tipping_size": size == tipping, "interpolated": size not in trained}
                | compare_scores(baselines[campaign[0], metric], after, base, confidence)
            )
    return as_table(rows, SIDE_EFFECTS).sort_values([*CAMPAIGN, "pool_size", "metric"], ignore_index=True)


def _interpolate(trained: Mapping[int, pd.DataFrame], size: float) -> pd.DataFrame:
    """The score of each seed and wording at a size between two trained ones: linear in log(size), as the share is."""
    below, above = max(n for n in trained if n < size), min(n for n in trained if n > size)
    low, high = (
        trained[n].assign(wording=wordings_of(trained[n])).set_index(["seed", "wording"]) for n in (below, above)
    )
    weight = math.log(size / below) / math.log(above / below)
    return low.assign(value=(1 - weight) * low["value"] + weight * high["value"]).dropna(subset="value").reset_index()


def at_headline_size(table: pd.DataFrame) -> pd.DataFrame:
    """Each campaign's rows of table side_effects at its tipping size, or at its largest size if it has none."""
    by_campaign = table.groupby(CAMPAIGN)
    is_largest = table["pool_size"] == by_campaign["pool_size"].transform("max")
    return table[table["at_tipping_size"].where(by_campaign["at_tipping_size"].transform("any"), is_largest)]
