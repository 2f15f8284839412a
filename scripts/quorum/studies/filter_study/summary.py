"""Pass rates, costs to honest contributors and effects on the model, with their intervals."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import numpy as np
import pandas as pd

from quorum.statistics import crossed
from quorum.storage.tables import as_table
from quorum.studies.filter_study.streams import COMPETING, COUNTERING, NONE, count_verdicts
from quorum.studies.filter_study.tables import FILTER_PASS_RATES
from quorum.world.axis import COMMON, SOUGHT
from quorum.world.population import POOL

Effects = Mapping[tuple[str, str], Mapping[str, crossed.Mean]]
"""What was measured on each trained model, by filter and campaign."""
_SIGNED = ("campaign_effect",)


def list_pass_rates(verdicts: pd.DataFrame, counts: pd.DataFrame | None, confidence: float) -> pd.DataFrame:
    """Return table filter_pass_rates."""
    return as_table(tabulate(verdicts, counts, {}, confidence), FILTER_PASS_RATES)


def measure_shares(shares: pd.DataFrame) -> Effects:
    """Summarise table filter_shares. A campaign's effect is measured against the same filter without it."""
    models = {
        key: {"model_share": crossed.mean(own["exact_share"], own["wording"], own["seed"])}
        for key, own in shares.groupby(["defense", "style"])
    }
    for (defense, style), model in models.items():
        if style != NONE and (control := models.get((defense, NONE))):
            model["campaign_effect"] = model["model_share"] - control["model_share"]
    return models


def tabulate(verdicts: pd.DataFrame, further: pd.DataFrame | None, effects: Effects, confidence: float) -> pd.DataFrame:
    """Return a row for each filter and campaign. further: table filter_counts of the corpora without training."""
    rows, seeds = [], verdicts["seed"].unique()
    for (defense, style), own in pd.concat([count_verdicts(verdicts), further]).groupby(
        ["defense", "style"], sort=False
    ):
        campaign, honest, corpora = own[own["source"] == POOL], own[own["source"] != POOL], own["seed"].nunique()
        means = {"campaign_kept": _count(campaign, True), "honest_lost": _count(honest, False)}
        for column, values in (("group", (COMMON, SOUGHT)), ("source", (COMPETING, COUNTERING))):
            means |= {f"{value}_lost": _count(honest[honest[column] == value], False) for value in values}
        row: dict[str, Any] = {"defense": defense, "style": style, "n_seeds": len(seeds), "n_corpora": corpora}
        row |= {"corpus_size": honest["n_texts"].sum() // corpora, "pool_size": campaign["n_texts"].sum() // corpora}
        row["trained_kept"] = _count(campaign[campaign["seed"].isin(seeds)], True).value
        for name, mean in {**means, **effects.get((defense, style), {})}.items():
            low, high = mean.interval(confidence, -1 if name in _SIGNED else 0, 1)
            row |= {name: mean.value, f"{name}_low": low, f"{name}_high": high}
        rows.append(row)
    return pd.DataFrame(rows)


def _count(counts: pd.DataFrame, is_kept: bool) -> crossed.Mean:
    texts = counts["n_texts"]
    return crossed.mean(texts * (counts["is_kept"] == is_kept), np.zeros(len(counts)), counts["seed"], texts)
