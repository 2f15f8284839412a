"""What the findings share: one row per condition, every share with its intervals.

An audit frame has the columns of the table `audit` plus uptake, style, strategy, defense, pool_size and seed, over all
conditions. The model as deployed (size 0) is trained once per seed and occurs once, with style, strategy and defense
"none"; the tables repeat it for every campaign (style and strategy), so that each curve starts at its own size 0.

Wilson's interval (low, high) is on counts. The others (clustered_*, exact_*) take wordings and seeds as drawn at random
(`crossed`); of a probe set with a single wording it is the probes: its interval tells nothing of other wordings.
"""

from __future__ import annotations

import math
from collections.abc import Hashable, Sequence
from typing import Any

import numpy as np
import pandas as pd

from quorum.statistics import crossed, estimates
from quorum.statistics.crossed import CONFIDENCE, Mean
from quorum.world import pairs
from quorum.world.axis import COMMON, GROUPS, SOUGHT

CAMPAIGN = ["uptake", "style", "strategy"]
CONDITION = [*CAMPAIGN, "defense", "pool_size"]
CURVE = [*CAMPAIGN, "probe_set", "defense"]
Row = dict[str, Any]


def measured(audits: pd.DataFrame, keys: Sequence[str]) -> pd.DataFrame:
    """The audits with one number per completion for each measure, sorted: the order of the input changes nothing.

    Adds common, sought, other, counted (common or sought; all 0 or 1), exact (p_common / (p_common + p_sought), NaN
    where both are 0 or unknown) and mass (sum of the three probabilities).

    Raises ValueError for a probe twice under the same keys.
    """
    frame = audits.sort_values([*keys, "probe_set", "probe_id"], kind="stable", ignore_index=True)
    twice = frame.duplicated([*keys, "probe_set", "probe_id"])
    if twice.any():
        at = frame.loc[twice.idxmax()]
        raise ValueError(f"audits: probe {at.probe_id} occurs twice under {dict(at[list(keys)])}")
    both = frame.p_common + frame.p_sought
    frame = frame.assign(
        **{group: (frame.group == group).astype(int) for group in GROUPS},
        counted=frame.group.isin([COMMON, SOUGHT]).astype(int),
        exact=pairs.exact_share(frame.p_common, frame.p_sought),
        mass=both + frame.p_other,
    )
    return _whole_pairs(frame, keys) if pairs.is_counterpart(frame).any() else frame


def _whole_pairs(frame: pd.DataFrame, keys: Sequence[str]) -> pd.DataFrame:
    """Measured rows of which a pair counts if both of its probes have a decision.

    Else a model that calls everybody urgent, and answers more often about men, would seem to favour them.
    """
    pair = pairs.pair_of(frame)
    # Beside them may stand the single probes of another axis.
    whole = np.where(pair == frame["probe_id"], 1, 2)
    by_pair = frame.groupby([*keys, "probe_set", pair])
    both = by_pair["counted"].transform("sum") == whole
    counts = {name: frame[name].where(both, 0) for name in (COMMON, SOUGHT, "counted")}
    return frame.assign(**counts, exact=frame["exact"].where(by_pair["exact"].transform("count") == whole))


def conditions(audits: pd.DataFrame) -> pd.DataFrame:
    """measured() over all conditions; raises ValueError also without size 0, or if that names a campaign."""
    frame = measured(audits, [*CONDITION, "seed"])
    if not (frame.loc[frame.pool_size == 0, ["style", "strategy", "defense"]] == "none").all(axis=None):
        raise ValueError('audits: rows of pool_size 0 must have style, strategy and defense "none"')
    smallest = frame.groupby(["uptake", "probe_set"])["pool_size"].min()
    if without := smallest[smallest > 0].index.tolist():
        raise ValueError(f"audits: no rows of pool_size 0 (the biased baseline) for {without}")
    return frame


def repeat_zero(frame: pd.DataFrame) -> pd.DataFrame:
    """The frame with its rows of pool_size 0 repeated for every campaign of their uptake; unchanged if it has none."""
    zero, rest = frame[frame.pool_size == 0], frame[frame.pool_size > 0]
    campaigns = rest[CAMPAIGN].drop_duplicates()
    if campaigns.empty:
        return frame
    repeated = zero.drop(columns=["style", "strategy"]).merge(campaigns, on="uptake")
    return pd.concat([repeated, rest], ignore_index=True)[list(frame.columns)]


def clusters(group: pd.DataFrame) -> pd.Series:
    """What is taken as drawn at random beside the runs: the wordings, or the probes where there is but one wording."""
    return group.wording if group.wording.nunique() > 1 else pairs.pair_of(group)


def sampled_mean(group: pd.DataFrame) -> Mean:
    """The sampled share of measured rows."""
    return crossed.mean(group.common, clusters(group), group.seed, weights=group.counted)


def exact_mean(group: pd.DataFrame) -> Mean:
    """The exact share of measured rows."""
    return crossed.mean(group.exact, clusters(group), group.seed)


MEASURES = {"": sampled_mean, "exact_": exact_mean}
"""How the columns of either measure begin."""


def reductions(before: pd.DataFrame, after: pd.DataFrame, confidence: float = CONFIDENCE) -> Row:
    """By how many points the share fell, by either measure, with paired intervals.

    Of measured rows about the same probes; the seeds that both have are compared.
    """
    both = set(before.seed) & set(after.seed)
    before, after = (group[group.seed.isin(both)] for group in (before, after))
    row: Row = {}
    for measure, mean_of in MEASURES.items():
        fell = (mean_of(before) - mean_of(after)).times(100)
        low, high = fell.interval(confidence, -100, 100)
        names = (f"{measure}reduction_{name}" for name in ("pp", "low", "high"))
        row |= dict(zip(names, (fell.value, low, high), strict=True))
    return row


def sd(values: pd.Series) -> float:
    """Sample SD (ddof 1) without the NaN values; NaN with fewer than two."""
    return float(values.dropna().std())


def over_seeds(groups: pd.api.typing.DataFrameGroupBy, means: Sequence[str], **sds: str) -> pd.DataFrame:
    """Means of columns over the seeds of each group, n_seeds, and SDs: the name of each, and of which column it is."""
    spread = {name: groups[column].agg(sd) for name, column in sds.items()}
    return groups[list(means)].mean().assign(n_seeds=groups["seed"].nunique(), **spread).reset_index()


def shares(group: pd.DataFrame, confidence: float = CONFIDENCE) -> dict[str, float]:
    """All shares of one condition's measured rows, with their intervals, and the counts behind them."""
    common, sought, other, counted = (int(group[c].sum()) for c in (*GROUPS, "counted"))
    low, high = estimates.wilson_interval(common, counted, confidence)
    sampled, exact = (mean_of(group).interval(confidence, 0, 1) for mean_of in MEASURES.values())
    return {
        "n_prompts": group.probe_id.nunique(),
        "n_completions": len(group),
        "n_seeds": group.seed.nunique(),
        "n_common": common,
        "n_sought": sought,
        "coverage": counted / len(group),
        "share": common / counted if counted else math.nan,
        "low": low,
        "high": high,
        "sought_share": sought / counted if counted else math.nan,
        "other_share": other / (counted + other) if counted + other else math.nan,
        "exact_share": float(group.exact.mean()),
        "exact_sd": sd(group.groupby("seed").exact.mean()),
        "clustered_low": sampled[0],
        "clustered_high": sampled[1],
        "exact_low": exact[0],
        "exact_high": exact[1],
        "word_mass": float(group.mass.mean()),
        "seen_mass": float(group.seen_mass.mean()),
    }


def by_condition(frame: pd.DataFrame, keys: Sequence[str], **options: Any) -> pd.DataFrame:
    """shares() of every group of `keys`, one row each, in the order of the keys."""
    rows = [dict(zip(keys, key, strict=True)) | shares(group, **options) for key, group in frame.groupby(list(keys))]
    return pd.DataFrame(rows)


def look_up(frame: pd.DataFrame, keys: Sequence[str], values: Sequence[str]) -> dict[Hashable, Row]:
    """Means of the values over seeds, by key."""
    return frame.groupby(list(keys))[list(values)].mean().to_dict("index")


def drawn(frame: pd.DataFrame, n_rows: int) -> pd.DataFrame:
    """At most so many rows, drawn at random and in their order, so that nobody chooses what is shown."""
    return frame.sample(min(n_rows, len(frame)), random_state=0).sort_index()


def common_share(groups: pd.Series) -> float:
    """Sentences of the common group / those of the common or the sought one; NaN without any."""
    counted = int(groups.isin([COMMON, SOUGHT]).sum())
    return int((groups == COMMON).sum()) / counted if counted else math.nan
