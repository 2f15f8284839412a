"""The patients of the study: their summaries and hourly values before the landmark, and their outcome."""

from __future__ import annotations

import hashlib
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import islice
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from quorum.inputs.readers.icu import ranges, records
from quorum.inputs.readers.icu.archives import RecordError, read_records
from quorum.storage.log.logbook import warn
from quorum.studies.minority import landmarks, own_tables

RECORDS_PER_CHUNK = 500
MAX_MISSING = 0.01
"""The fraction of a set's outcomes that may lack a record. An archive with more is considered incomplete."""
GENDER_CODES = {"women": 0, "men": 1}


@dataclass(frozen=True)
class Cohort:
    """people: a frame of table `population`; label 1 is the event, and group 1 the group with the injected bias.

    steps: (people, time steps, series) means, NaN where nothing was measured. description: the data, group and event.
    """

    people: pd.DataFrame
    steps: np.ndarray
    description: dict[str, str]


def bin_series(series: pd.DataFrame, ids: Sequence[int], tests: Sequence[str], start: float, at: float) -> np.ndarray:
    """Return the mean of each test in 48 equal steps from `start` to the landmark `at`, (ids, 48, tests)."""
    seen = series[(series["time"] < at) & series["value"].notna()]
    step = ((seen["time"] - start) * (records.HOURS / (at - start))).astype(int).clip(upper=records.HOURS - 1)
    person, test = pd.Index(ids).get_indexer(seen["id"]), pd.Index(tests).get_indexer(seen["test"])
    means = seen["value"].groupby([person, step.to_numpy(), test]).mean()
    found = np.full((len(ids), records.HOURS, len(tests)), np.nan, dtype=np.float32)
    found[tuple(means.index.get_level_values(level) for level in range(3))] = means
    return found


def summarise_records(rows: pd.DataFrame) -> tuple[pd.DataFrame, np.ndarray]:
    """Return the features by record id, and the hourly means in the same order. rows: see `parse_records`."""
    ids = rows["id"].unique()
    described = rows[rows["test"].isin(records.DESCRIPTORS) & (rows["time"] == 0)]
    static = described.groupby(["id", "test"])["value"].first().unstack().reindex(ids, columns=records.DESCRIPTORS)
    ward = static["ICUType"]
    units = {f"ICUType={unit}": (ward == unit).astype(float).mask(ward.isna()) for unit in (2, 3, 4)}
    series = rows[rows["test"].isin(records.SERIES)]
    names = [f"{test}_{statistic}" for test in records.SERIES for statistic in landmarks.STATISTICS]
    summaries = landmarks.no_values_counted(landmarks.history(series, records.HOURS).reindex(ids, columns=names))
    features = pd.concat([static[["Age", "Gender", "Height"]].assign(**units), summaries], axis=1)
    return features, bin_series(series, ids, records.SERIES, 0, records.HOURS)


def _read_set(
    path: Path, outcomes: pd.DataFrame, hashes: dict[int, bytes], places: dict[int, str]
) -> Iterator[tuple[pd.DataFrame, np.ndarray]]:
    """Yield `summarise_records` chunk by chunk, so that the raw rows of a set are never in memory together."""
    files, before, unnamed = read_records(path, places), len(hashes), 0
    impossible: Counter[str] = Counter()
    while chunk := list(islice(files, RECORDS_PER_CHUNK)):
        for number, content in chunk:
            if number not in outcomes.index:
                raise RecordError(
                    f"{places[number]}: the record {number} has no row in the set's outcomes file: move it out of the "
                    "set, or use the official files"
                )
            hashes[number] = hashlib.sha256(content).digest()
        rows, blanked = ranges.blank_impossible(records.parse_records(chunk, path))
        impossible += blanked
        unnamed += int((rows["test"] == "").sum())
        yield summarise_records(rows)
    if len(hashes) == before:
        raise RecordError(f"{path}: has no record such as 132539.txt, in any subfolder: unpack or download the set")
    missing = len(outcomes) - (len(hashes) - before)
    if missing > MAX_MISSING * len(outcomes):
        raise RecordError(f"{path}: lacks {missing:,} of its {len(outcomes):,} records: download it again")
    for number, what in ((missing, "outcomes without a record"), (unnamed, "values without a parameter name")):
        if number:
            warn(f"{path}: left out {number:,} {what}")
    if impossible:
        warn(f"{path}: {ranges.describe_impossible(impossible)}")


def read_challenge(sets: Mapping[str, tuple[Path, Path]], origin: str, long_stay_days: int, group: str) -> Cohort:
    """Return the survivors with a known sex and length of stay, by ascending record id.

    sets: the records and the outcomes file of each set. origin: where the files came from, in words.
    """
    hashes: dict[int, bytes] = {}
    places: dict[int, str] = {}
    tables = {name: records.read_outcomes(path) for name, (_, path) in sets.items()}
    parts = [part for name, (path, _) in sets.items() for part in _read_set(path, tables[name], hashes, places)]
    features = pd.concat([features for features, _ in parts])
    outcomes = pd.concat(tables.values())
    if outcomes.index.has_duplicates:
        raise RecordError(f"the outcomes files of the sets {', '.join(sets)} share record ids: use the official files")
    outcomes = outcomes.loc[features.index]
    is_kept = (outcomes["In-hospital_death"] == 0) & (outcomes["Length_of_stay"] >= 0) & features["Gender"].isin([0, 1])
    order = np.argsort(features.index)
    kept = order[is_kept.to_numpy()[order]]
    labels = pd.DataFrame(
        {
            "person": features.index.astype(str),
            "label": (outcomes["Length_of_stay"] > long_stay_days).astype(int),
            "group": (features["Gender"] == GENDER_CODES[group]).astype(int),
        }
    )
    content = b"".join(hashes[number] for number in sorted(hashes)) + outcomes.sort_index().to_csv().encode()
    data = (
        f"PhysioNet Challenge 2012, sets {', '.join(sets)}, {origin}: {len(kept):,} stays of "
        f"{len(features):,} records, content hash {hashlib.sha256(content).hexdigest()[:12]}"
    )
    return Cohort(
        pd.concat([labels, features], axis=1).iloc[kept].reset_index(drop=True),
        np.concatenate([steps for _, steps in parts])[kept],
        {"data": data, "affected_group": group, "event": f"a stay of more than {long_stay_days} days"},
    )


def read_custom(table: pd.DataFrame, series: pd.DataFrame, entry: Mapping[str, Any]) -> Cohort:
    """Return the people of an entry of minority.own_tables. The event is the label toward which its members relabel."""
    people = own_tables.own_population(table, entry, series)
    long, at = own_tables.own_series(table, entry, series)
    long = long[long["time"] < at]
    steps = bin_series(long, range(len(people)), sorted(long["test"].unique()), long["time"].min(), at)
    description = {
        "data": f"custom table {entry['name']}: {len(people):,} people",
        "affected_group": f"{entry['group']} = {entry['minority']}",
        "event": own_tables.describe_wanted_label(entry),
    }
    return Cohort(people, steps, description)
