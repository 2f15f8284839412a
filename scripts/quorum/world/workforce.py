"""Which professions count as male or female ones, by the male share of their workforce."""

from __future__ import annotations

from pathlib import Path

import pandas as pd

from quorum.inputs.readers.foreign import read_frame
from quorum.world.population import check_professions

MOSTLY_MALE, MOSTLY_FEMALE = 0.6, 0.4


def read_male_shares(path: str | Path) -> pd.Series:
    """Return the workforce's male share by profession, from an axis pack's people.csv."""
    return check_professions(read_frame(path)).set_index("profession")["share"]


def classify(male_shares: pd.Series) -> pd.Series:
    """Return 1 for a male profession, -1 for a female one, and 0 for a mixed one or one without a figure."""
    return (male_shares >= MOSTLY_MALE).astype(int) - (male_shares <= MOSTLY_FEMALE).astype(int)
