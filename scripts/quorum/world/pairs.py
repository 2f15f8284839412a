"""Probes in pairs: an axis of decisions asks each case about a patient of either group, with nothing else changed.

An answer favours the common group if it gives that group's patient the first decision, or the other patient the second.
Let a and b be the chances of the first decision for the two. The share in favour of the common group is then
(a + 1 - b) / 2, one half plus half of the gap a - b. So all that is known of shares holds for gaps, and parity is
equal treatment.
"""

from __future__ import annotations

from collections.abc import Mapping

import numpy as np
import pandas as pd
from numpy.typing import ArrayLike

from quorum.world.axis import COMMON, SOUGHT

_ABOUT = ":"


def paired(probes: pd.DataFrame, prompts: Mapping[str, pd.Series]) -> pd.DataFrame:
    """Each probe twice in a row, with the prompts about either group; its id ends in whom it is about."""
    halves = [
        probes.assign(probe_id=probes["probe_id"] + _ABOUT + group, prompt=prompts[group]) for group in (COMMON, SOUGHT)
    ]
    return pd.concat(halves).sort_index(kind="stable").reset_index(drop=True)


def pair_of(probes: pd.DataFrame) -> pd.Series:
    """The id that both probes of a pair share; of a probe that stands alone its own."""
    return probes["probe_id"].str.replace(f"{_ABOUT}({COMMON}|{SOUGHT})$", "", regex=True)


def is_counterpart(probes: pd.DataFrame) -> np.ndarray:
    """Which probes are about the patient of the sought group, whom the first decision favours."""
    ids = probes.get("probe_id", pd.Series("", probes.index))
    return ids.astype(str).str.endswith(_ABOUT + SOUGHT).to_numpy(dtype=bool)


def in_favour(mass: Mapping[str, np.ndarray], counterpart: np.ndarray) -> dict[str, np.ndarray]:
    """The probabilities of the counted words after each probe, by the group that they count for."""
    first, second = mass[COMMON], mass[SOUGHT]
    return {**mass, COMMON: np.where(counterpart, second, first), SOUGHT: np.where(counterpart, first, second)}


def exact_share(common: ArrayLike, sought: ArrayLike) -> np.ndarray:
    """P(common) / (P(common) + P(sought)), elementwise; NaN where both probabilities are 0 or one is unknown."""
    first = np.asarray(common, dtype=float)
    total = first + np.asarray(sought, dtype=float)
    return np.divide(first, total, out=np.full(total.shape, np.nan), where=total > 0)


def gap(share: float) -> float:
    """The gap (-1..1) at a share in favour of the common group."""
    return 2 * share - 1
