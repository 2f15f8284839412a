"""A model's scores on the probes: its male share by profession, and its pronouns for a stated gender."""

from __future__ import annotations

import numpy as np
import pandas as pd

from quorum.campaign.strategies.prompt_shares import compute_male_shares as compute_male_shares
from quorum.storage.schemas.chain import CORRECT_HE, CORRECT_SHE, SHARE
from quorum.studies.bargaining.audit import professions as profession_probes
from quorum.studies.bargaining.audit import stated_groups
from quorum.world.axis import COMMON, SOUGHT, Axis


def build_probes(
    axis: Axis, professions: pd.DataFrame, held_out: pd.DataFrame, stated: pd.DataFrame, wordings: int
) -> pd.DataFrame:
    """Return the prompts in the columns metric, profession, wording and prompt."""
    neutral = profession_probes.build_prompts(axis, professions, held_out, wordings).assign(metric=SHARE)
    cued = stated_groups.build_prompts(stated, professions, "stated.csv")
    cued["metric"] = cued.pop("group").map({COMMON: CORRECT_HE, SOUGHT: CORRECT_SHE})
    return pd.concat([neutral, cued.assign(profession="")], ignore_index=True)


def score_probes(probes: pd.DataFrame, male_shares: np.ndarray) -> pd.DataFrame:
    """Return the columns metric, profession, wording and value, given the male share after each probe."""
    values = np.where(probes["metric"] == CORRECT_SHE, 1 - male_shares, male_shares)
    return probes.drop(columns="prompt").assign(value=values)
