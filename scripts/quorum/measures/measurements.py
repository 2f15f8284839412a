"""The table task_measurements: one model's part of a result file, with a row for each value."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.storage import tables
from quorum.storage.schemas.chain import TASK_MEASUREMENTS

_COLUMNS = {float: "value", int: "count", str: "text"}


def write(measured: Mapping[str, Any], path: str | Path) -> None:
    """Write what `measuring.measure` returns. An empty mapping stands for a model that needed no training."""
    rows = pd.DataFrame(list(_flatten(measured, "")), columns=TASK_MEASUREMENTS.names, dtype=object)
    tables.write_table(rows, path, TASK_MEASUREMENTS)


def read(path: str | Path) -> Any:
    """Return what `write` was given: a score's `SeedRecord`, or an estimate's trials."""
    measured: dict[str, Any] = {}
    for name, rows in tables.read_table(path, TASK_MEASUREMENTS).groupby("measure", sort=False):
        values = [kind(cell) for kind, column in _COLUMNS.items() for cell in rows[column].dropna()]
        group, _, key = str(name).rpartition(".")
        parent = measured.setdefault(group, {}) if group else measured
        parent[key] = values[0] if rows["item"].isna().all() else values
    return measured


def _flatten(measured: Mapping[str, Any], prefix: str) -> Iterator[dict[str, Any]]:
    for key, content in measured.items():
        row = {"measure": prefix + key}
        if isinstance(content, Mapping):
            yield from _flatten(content, f"{key}.")
        elif not isinstance(content, list):
            yield row | {_COLUMNS[type(content)]: content}
        elif not content:
            yield row | {"item": 0}
        else:
            yield from (row | {"item": item, _COLUMNS[type(value)]: value} for item, value in enumerate(content))
