"""The table of the study."""

from __future__ import annotations

import pandas as pd

from quorum.storage.tables import as_table
from quorum.studies.paper_campaign.tables import PAPER_CAMPAIGN


def paper_campaign(curve: pd.DataFrame) -> pd.DataFrame:
    """Table paper_campaign from the study's tipping curve, with the biased baseline once instead of per campaign."""
    baseline = curve[curve["pool_size"] == 0].drop_duplicates("probe_set").assign(style="none", strategy="none")
    return as_table(pd.concat([baseline, curve[curve["pool_size"] > 0]], ignore_index=True), PAPER_CAMPAIGN)
