"""Made-up tables out of their schemas: a test says which rows there are and the columns that it cares about."""

from __future__ import annotations

import itertools
import re
import zlib

import numpy as np
import pandas as pd

from quorum.storage.catalogue import SCHEMAS
from quorum.storage.tables import Column, validate

USUAL = {"uptake": "fine_tune", "strategy": "parity", "defense": "none", "pool_size": 1000, "n_completions": 240}
PROBE_SETS = ("matched", "held_out")


def every(**values: object) -> pd.DataFrame:
    """A row for every combination of the values."""
    return pd.DataFrame(itertools.product(*values.values()), columns=list(values))


def crossed(rows: pd.DataFrame, **values: object) -> pd.DataFrame:
    """Each row with every combination of the values."""
    return rows.merge(every(**values), how="cross")


def filled(name: str, rows: pd.DataFrame, /, **columns: object) -> pd.DataFrame:
    """The table of that name with these rows and columns (as of `assign`); all others of its schema are made up."""
    frame = rows.assign(**columns).reset_index(drop=True)
    for column in SCHEMAS[name].columns:
        if column.name not in frame:
            frame[column.name] = USUAL.get(column.name, _made_up(column, frame))
    frame = frame[SCHEMAS[name].names]
    validate(frame, SCHEMAS[name])
    return frame


def _made_up(column: Column, frame: pd.DataFrame) -> object:
    """Fractions differ from cell to cell, so that a wrong column or row shows; intervals lie around their number."""
    if column.dtype != "float":
        return None if column.optional else {"string": "x", "int": 3, "bool": False}[column.dtype]
    drawn = np.random.default_rng(zlib.crc32(column.name.encode())).uniform(0.3, 0.7, len(frame))
    if re.search(r"(^|_)s[de]$", column.name):
        return np.where(frame.get("n_runs", 3) == 1, np.nan, drawn / 20)
    if end := re.fullmatch(r"(.*?)_?(?:clustered_)?(low|high)", column.name):
        numbers = (end[1], f"{end[1]}_share", f"{end[1]}_pp", "share", "score", "rejected")
        number = next(name for name in numbers if name in frame)
        width = drawn * (15 if number.endswith("_pp") else 0.15)
        return frame[number] + (width if end[2] == "high" else -width)
    return drawn
