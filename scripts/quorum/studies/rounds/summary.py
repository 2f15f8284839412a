"""What is left of a campaign after it stops, and what it costs to keep it up."""

from __future__ import annotations

import math
from collections.abc import Sequence

import numpy as np
import pandas as pd

from quorum.statistics import estimates
from quorum.statistics.crossed import CONFIDENCE
from quorum.statistics.evidence import LEAST_EFFECT, PARITY
from quorum.statistics.seed_means import estimate_intervals
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import over_seeds
from quorum.studies.rounds.tables import HALF_LIVES, ROUNDS


def rounds(runs: pd.DataFrame, confidence: float = CONFIDENCE) -> pd.DataFrame:
    """Table rounds: means over seeds after each round, and the paired difference from the control."""
    runs = runs.assign(control_share=runs.get("control_share", math.nan))
    runs = runs.assign(effect=runs["control_share"] - runs["exact_share"])
    groups = runs.groupby(["policy", "round", "voices", "probe_set"], sort=False)
    columns = ["exact_share", "data_share", "word_mass", "control_share", "effect"]
    means = over_seeds(groups, columns, exact_sd="exact_share").assign(
        **estimate_intervals(groups, "exact_share", "exact", confidence),
        **estimate_intervals(groups, "control_share", "control", confidence),
        **estimate_intervals(groups, "effect", "effect", confidence, -1),
    )
    return as_table(means, ROUNDS)


def half_lives(runs: pd.DataFrame, background_size: float, background_share: float) -> pd.DataFrame:
    """Table half_lives, from the means over seeds; its interval reaches from the least seed to the most, of those that
    the campaign moved by LEAST_EFFECT or more.

    background_size: sentences of the firm in one round that name somebody; background_share: how many of them name the
    common group. upkeep_expected is what would balance the data of each round.
    """
    expected = estimates.critical_size(background_size, background_share, 0.0)
    rows = []
    for (policy, probe_set), group in runs.groupby(["policy", "probe_set"], sort=False):
        curves = group.pivot(index="round", columns="seed", values="exact_share").sort_index()
        voices = group.drop_duplicates("round").set_index("round")["voices"].sort_index().tolist()
        mean = curves.mean(axis=1).tolist()
        before, after = _ends(voices)
        if "control_share" in group and group["control_share"].notna().all():
            # The share also drifts without a campaign, which is neither an effect nor its decay.
            control = group.pivot(index="round", columns="seed", values="control_share").sort_index()
            curves = curves - control + control.iloc[after]
        adjusted = curves.mean(axis=1).tolist()
        moved = curves.columns[curves.iloc[before] - curves.iloc[after] >= LEAST_EFFECT]
        each = [half_life(curves[seed].tolist(), voices) for seed in moved]
        rows.append(
            {
                "policy": policy,
                "probe_set": probe_set,
                "n_seeds": curves.shape[1],
                "share_before": mean[before],
                "share_after": mean[after],
                "half_life": half_life(adjusted, voices),
                "half_life_low": np.nanmin(each) if np.isfinite(each).any() else math.nan,
                "half_life_high": max(each) if each and np.isfinite(each).all() else math.nan,
                "upkeep": upkeep(adjusted, voices),
                "upkeep_expected": expected,
            }
        )
    return as_table(rows, HALF_LIVES)


def half_life(shares: Sequence[float], voices: Sequence[int]) -> float:
    """Rounds after the last one with voices until half of the campaign's effect is gone, on a straight line between two
    rounds; NaN where that never happens, or where the campaign lowered the share by less than LEAST_EFFECT.

    shares, voices: of each round. The effect is the distance from the share of the round before the campaign.
    """
    before, after = _ends(voices)
    effect = shares[before] - np.asarray(shares[after:], dtype=float)
    if effect[0] < LEAST_EFFECT:
        return math.nan
    left = effect / effect[0]
    gone = np.flatnonzero(left <= 0.5)
    if not len(gone):
        return math.nan
    at = int(gone[0])
    return float(at - 1 + (left[at - 1] - 0.5) / (left[at - 1] - left[at]))


def upkeep(shares: Sequence[float], voices: Sequence[int]) -> float:
    """Sentences a round that would have held parity at the end of the campaign, if a share falls in proportion to them.

    Where its rounds differ, their mean counts. NaN where more than twice as many as there were would be needed, or the
    campaign moved the share away from parity.
    """
    before, after = _ends(voices)
    moved, sent = shares[before] - shares[after], float(np.mean(voices[before + 1 : after + 1]))
    needed = sent * (shares[before] - PARITY) / moved if moved else math.nan
    return needed if 0 < needed <= 2 * sent else math.nan


def _ends(voices: Sequence[int]) -> tuple[int, int]:
    """Places of the last round before the campaign, and of its last one."""
    active = np.flatnonzero(voices)
    return int(active[0]) - 1, int(active[-1])
