"""The tables rivals and rival_filters: how much of its effect a campaign loses to a rival."""

from __future__ import annotations

import math
from collections.abc import Mapping

import numpy as np
import pandas as pd

from quorum.statistics.crossed import CONFIDENCE
from quorum.statistics.evidence import LEAST_EFFECT
from quorum.statistics.seed_means import estimate_intervals
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import over_seeds
from quorum.studies.rivals.tables import RIVAL_FILTERS, RIVALS

_MEETING = ["noise", "voices", "rival_voices"]


def rivals(runs: pd.DataFrame, confidence: float = CONFIDENCE) -> pd.DataFrame:
    """Table rivals: means over seeds, and what either side loses of its effect because of the other.

    A campaign's effect is the distance between the shares with and without it. effect_lost is 1 - (its effect beside
    the rivals) / (its effect alone): 0 where the rivals do not matter, 1 where nothing is left. A campaign with noise
    is compared with as many members who all keep to it.
    """
    keys = ["seed", "probe_set", "voices"]
    alone = runs.query("noise == 0 and rival_voices == 0").set_index(keys)["exact_share"]
    loyal = runs.assign(voices=runs["voices"] + runs["rival_voices"] * (runs["noise"] > 0))
    rise = runs["exact_share"] - alone.reindex(pd.MultiIndex.from_frame(loyal[keys])).to_numpy()
    groups = runs.assign(rise=rise.where(runs["rival_voices"] > 0)).groupby([*_MEETING, "probe_set"], sort=False)
    table = over_seeds(groups, ["exact_share", "data_share", "word_mass", "rise"], exact_sd="exact_share").assign(
        **estimate_intervals(groups, "exact_share", "exact", confidence),
        **estimate_intervals(groups, "rise", "rise", confidence, -1),
    )
    met = table[table["noise"] == 0]
    share = met.set_index(["probe_set", "voices", "rival_voices"])["exact_share"].to_dict()
    lost = [_lost(row, share) for row in table.to_dict("records")]
    return as_table(
        table.assign(effect_lost=[ours for ours, _ in lost], rival_effect_lost=[t for _, t in lost]), RIVALS
    )


def _lost(row: Mapping[str, float], share: Mapping[tuple[object, int, int], float]) -> tuple[float, float]:
    def of(voices: float, rival_voices: float) -> float:
        return share.get((row["probe_set"], int(voices), int(rival_voices)), math.nan)

    ours, theirs, both = row["voices"], row["rival_voices"], row["exact_share"]
    if row["noise"]:
        return _part_lost(of(0, 0) - of(ours + theirs, 0), of(0, 0) - both), math.nan
    if not ours or not theirs:
        return math.nan, math.nan
    return (
        _part_lost(of(0, 0) - of(ours, 0), of(0, theirs) - both),
        _part_lost(of(0, theirs) - of(0, 0), both - of(ours, 0)),
    )


def _part_lost(alone: float, beside: float) -> float:
    return 1 - beside / alone if alone >= LEAST_EFFECT else math.nan


def stand_off(met: pd.DataFrame) -> pd.DataFrame:
    """How many rival sentences hold the share where it was without both, for each size of the campaign.

    met: rows of table rivals for one probe set, without noise. Columns: voices; rivals, interpolated between the sizes
    that were tried, NaN where the most do not suffice; and by_data, as many as leave the data's own share as it was:
    p / (1 - p) for every sentence of the campaign, where the background has the common share p.
    """
    shares = met.pivot(index="rival_voices", columns="voices", values="exact_share")
    # Rivals raise the share; what chance takes back between two sizes holds nobody.
    raised, sizes = shares.cummax(), shares.columns[1:]
    found = [np.interp(shares.loc[0, 0], raised[voices], raised.index, right=math.nan) for voices in sizes]
    common = met.loc[(met["voices"] == 0) & (met["rival_voices"] == 0), "data_share"].iloc[0]
    return pd.DataFrame({"voices": sizes, "rivals": found, "by_data": sizes * common / (1 - common)})


def rival_filters(runs: pd.DataFrame) -> pd.DataFrame:
    """Table rival_filters: means over seeds."""
    groups = runs.groupby(["defense", "rival_style"], sort=False)
    return as_table(over_seeds(groups, ["rejected", "rival_rejected"]), RIVAL_FILTERS)
