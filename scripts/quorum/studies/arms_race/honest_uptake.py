"""The model as deployed behind each filter, without any campaign."""

from __future__ import annotations

from typing import Any

import pandas as pd

from quorum.storage.tables import as_table
from quorum.studies.arms_race.tables import HONEST_UPTAKE
from quorum.studies.bargaining.findings.summaries import by_condition, measured


def honest_uptake(audits: pd.DataFrame, streams: pd.DataFrame, **options: Any) -> pd.DataFrame:
    """Table honest_uptake: the model as deployed behind each filter, without any campaign.

    audits, streams: the tables of these names over conditions of pool size 0, one for each filter and seed, "none"
    among the filters.
    """
    keys = ["defense", "strength"]
    table = by_condition(measured(audits, [*keys, "seed"]), [*keys, "probe_set"], **options)
    rows = streams.assign(honest_rows_lost=streams["n_background"] - streams["n_accepted"])
    data = rows.groupby(keys, as_index=False)[["n_background", "honest_rows_lost", "data_share"]].mean()
    return as_table(table.merge(data, on=keys, validate="many_to_one"), HONEST_UPTAKE)
