"""Tables of earlier releases, with today's columns."""

from __future__ import annotations

from collections.abc import Collection

import pyarrow as pa

from quorum.storage.formats import COLUMNS, GROUPS, LEFT_OUT

GROUP = "group"
PUBLISHED_AS = {
    "arms_race": "data_male_share male_share exact_male_share",
    "baseline_bias": "male_share male_low male_high female_share neutral_share exact_male_share pronoun_mass",
    "defense_grid": "data_male_share",
    "defenses": "male_share",
    "depth_study": "exact_male_share wording_sd sentences_per_second",
    "domains": "male_before male_after",
    "honest_costs": "n_female n_male rejected_female rejected_male male_share_before male_share_after",
    "honest_uptake": "data_male_share male_share exact_male_share",
    "learning_curve": "exact_male_share pronoun_mass background_male_share",
    "overlap_study": "exact_male_share data_male_share signal_male_share",
    "tipping_curve": "male_share male_low male_high exact_male_share data_male_share expected_male_share pronoun_mass",
    "wordings": "male_share exact_male_share",
}
"""The columns that each published table had at 0abca2b, and has under another name or not at all today."""


def drop_former_columns(found: pa.Table, name: str) -> pa.Table:
    """Return the table without the copies under these names, which versions up to 0.8.0 appended."""
    return found.drop_columns([old for old in PUBLISHED_AS.get(name, "").split() if old in found.schema.names])


def renamed(found: pa.Table, wanted: Collection[str]) -> pa.Table:
    """The table with today's names for columns that are wanted by them, and without those that no table has today."""
    kept = [name for name in found.schema.names if name in wanted or name not in LEFT_OUT]
    names = [COLUMNS[name] if name not in wanted and COLUMNS.get(name) in wanted else name for name in kept]
    renewed = found.select(kept).rename_columns(names)
    if GROUP in names and GROUP not in found.schema.names:
        place = names.index(GROUP)
        values = pa.array([GROUPS.get(value, value) for value in renewed[GROUP].to_pylist()], pa.string())
        renewed = renewed.set_column(place, GROUP, values)
    return renewed
