"""Functions of version 0.1.0, which had only the gender axis and named groups and columns after it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path

import numpy as np
import pandas as pd
from numpy.typing import ArrayLike

from quorum.api import AXIS
from quorum.former.formats import COLUMNS, GROUPS, LEFT_OUT
from quorum.former.tables import with_former_names
from quorum.statistics import estimates
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.world import collective, population
from quorum.world.axis import read_axis

_AXIS = read_axis(AXIS / "axis.yaml")
_GENDERS = {group: gender for gender, group in GROUPS.items()}


def first_gender(text: str) -> str:
    group = _AXIS.first_group(text)
    return _GENDERS.get(group, group)


def split_at_pronoun(text: str) -> tuple[str, str]:
    return _AXIS.split(text)


def fill(skeleton: str, gender: str) -> str:
    return _AXIS.fill(skeleton, GROUPS[gender])


def sentence(text: str, profession: str, variant: int, gender: str) -> str:
    return population.sentence(_AXIS, text, profession, variant, GROUPS[gender])


def counter_gender(background_size: int, male_share: float) -> str:
    return _GENDERS[collective.counter_group(background_size, male_share)]


def critical_size(background_size: int, male_share: float) -> int:
    return collective.sentences_to_balance(background_size, male_share)


def order_of_genders(strategy: str, size: int, background_size: int, background_male_share: float) -> list[str]:
    groups = collective.order_of_groups(strategy, size, background_size, background_male_share)
    return [_GENDERS[group] for group in groups]


def chi_square(male_a: int, female_a: int, male_b: int, female_b: int) -> float:
    return estimates.chi_square(male_a, female_a, male_b, female_b)


def critical_alpha(background_share: float, pool_share: float = 0.0, target: float = 0.5) -> float:
    odds = estimates.critical_size(1, background_share, pool_share, target)
    return odds / (1 + odds)


def expected_male_share(
    background_size: ArrayLike, background_share: ArrayLike, pool_size: ArrayLike, pool_share: ArrayLike
) -> np.ndarray:
    """A pool of size 0 may have the share NaN."""
    known = np.where(np.asarray(pool_size) > 0, pool_share, 0.0)
    expect = np.vectorize(estimates.expected_share, otypes=[float])
    return expect(background_size, background_share, pool_size, known)


def read_if_there(path: str | Path, name: str) -> pd.DataFrame | None:
    found = tables.read_if_there(path, SCHEMAS[name])
    return None if found is None else with_former_names(found)


def gather(paths: Sequence[str | Path], name: str, conditions: Sequence[Mapping[str, object]]) -> pd.DataFrame:
    return with_former_names(tables.gather(paths, SCHEMAS[name], conditions))


def write_table(frame: pd.DataFrame, path: str | Path, name: str) -> None:
    """Write today's format. Where a column has both names, the earlier one counts: the program may have changed it."""
    declared = SCHEMAS[name]
    former = {old: COLUMNS[old] for old in frame if old not in declared.names and COLUMNS.get(old) in declared.names}
    unused = [*former.values(), *(old for old in LEFT_OUT if old not in declared.names)]
    renamed = frame.drop(columns=unused, errors="ignore").rename(columns=former)
    if "gender" in former:
        renamed["group"] = renamed["group"].replace(dict(GROUPS))
    later: dict[str, object] = {column.name: None for column in declared.columns if column.optional}
    later["whole"] = True  # Version 0.1.0 wrote every completion to its end.
    lacking = {key: later[key] for key in declared.names if key in later and key not in renamed}
    tables.write_table(renamed.assign(**lacking), path, declared)
