"""Pass rates, costs to honest contributors and effects on the model, with their intervals."""

from __future__ import annotations

from typing import Any

import numpy as np
import pandas as pd

from quorum.statistics import crossed
from quorum.storage.tables import as_table
from quorum.studies.filter_study.corpus import NONE
from quorum.studies.filter_study.tables import FILTER_STUDY
from quorum.world.axis import COMMON, SOUGHT
from quorum.world.population import POOL


def summarise(verdicts: pd.DataFrame, shares: pd.DataFrame, confidence: float) -> pd.DataFrame:
    """Return the columns of table filter_study. A campaign's effect is measured against the same filter without it."""
    models = {
        key: crossed.mean(own["exact_share"], own["wording"], own["seed"])
        for key, own in shares.groupby(["defense", "style"])
    }
    rows = []
    for (defense, style), own in verdicts.groupby(["defense", "style"], sort=False):
        campaign, honest, seeds = own[own["source"] == POOL], own[own["source"] != POOL], own["seed"].nunique()
        means = {"campaign_kept": _count(campaign, True), "honest_lost": _count(honest, False)}
        means |= {f"{group}_lost": _count(honest[honest["group"] == group], False) for group in (COMMON, SOUGHT)}
        if model := models.get((defense, style)):
            means["model_share"] = model
            if style != NONE and (control := models.get((defense, NONE))):
                means["campaign_effect"] = model - control
        row: dict[str, Any] = {"defense": defense, "style": style, "n_seeds": seeds}
        row |= {"corpus_size": len(honest) // seeds, "pool_size": len(campaign) // seeds}
        for name, mean in means.items():
            low, high = mean.interval(confidence, -1 if name == "campaign_effect" else 0, 1)
            row |= {name: mean.value, f"{name}_low": low, f"{name}_high": high}
        rows.append(row)
    return as_table(rows, FILTER_STUDY)


def _count(verdicts: pd.DataFrame, is_kept: bool) -> crossed.Mean:
    return crossed.mean(verdicts["is_kept"] == is_kept, np.zeros(len(verdicts)), verdicts["seed"])
