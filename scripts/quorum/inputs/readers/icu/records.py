"""Parses and validates the text files of the PhysioNet/Computing in Cardiology Challenge 2012."""

from __future__ import annotations

import io
from collections.abc import Sequence
from pathlib import Path

import numpy as np
import pandas as pd

from quorum.inputs.readers.foreign import shown
from quorum.inputs.readers.icu.archives import RecordError

HOURS = 48
NOT_RECORDED = -1
DESCRIPTORS = ("RecordID", "Age", "Gender", "Height", "ICUType")
SERIES = (
    *("ALP", "ALT", "AST", "Albumin", "BUN", "Bilirubin", "Cholesterol", "Creatinine", "DiasABP", "FiO2", "GCS"),
    *("Glucose", "HCO3", "HCT", "HR", "K", "Lactate", "MAP", "MechVent", "Mg", "NIDiasABP", "NIMAP", "NISysABP", "Na"),
    *("PaCO2", "PaO2", "Platelets", "RespRate", "SaO2", "SysABP", "Temp", "TroponinI", "TroponinT", "Urine", "WBC"),
    *("Weight", "pH"),
)
OUTCOMES = ["RecordID", "Length_of_stay", "In-hospital_death"]
_HEADER = "Time,Parameter,Value"
_REMEDY = "use the official files"


def read_outcomes(path: Path) -> pd.DataFrame:
    """Return the length of stay in days (-1 if unknown) and the in-hospital death (0 or 1), indexed by record id."""
    try:
        text = path.read_text(encoding="utf-8-sig")
        outcomes = pd.read_csv(io.StringIO(text), index_col=False, usecols=OUTCOMES, dtype="int64")
    except (OSError, ValueError, OverflowError) as error:
        raise RecordError(
            f"{path}: needs whole numbers in the columns {', '.join(OUTCOMES)} ({error}): {_REMEDY}"
        ) from error
    is_wrong = outcomes["RecordID"].duplicated() | ~outcomes["In-hospital_death"].isin([0, 1])
    is_wrong |= outcomes["Length_of_stay"] < NOT_RECORDED
    if is_wrong.any():
        raise RecordError(f"{path}, line {is_wrong.argmax() + 2}: repeats an id or has an impossible value: {_REMEDY}")
    return outcomes.set_index("RecordID")


def parse_records(records: Sequence[tuple[int, bytes]], path: Path) -> pd.DataFrame:
    """Return the records' rows with the columns id, time (hours), test and value. -1 becomes NaN.

    The official files have a few rows without a parameter name; their test is the empty string.
    """
    bodies = []
    for number, content in records:
        header, *lines = content.decode("utf-8-sig", errors="replace").strip().splitlines() or [""]
        if header != _HEADER:
            raise RecordError(f"{path}, {number}.txt: the first line must be {_HEADER}: {_REMEDY}")
        bodies.append(lines)
    ids = np.repeat([number for number, _ in records], [len(body) for body in bodies])
    lines_of_all = pd.Series([line for body in bodies for line in body], dtype="str")
    cells = _split_lines(lines_of_all)
    is_wrong = cells["value"].isna() | ~cells["test"].isin([*DESCRIPTORS, *SERIES, ""])
    if is_wrong.any():
        row = int(is_wrong.argmax())
        raise RecordError(
            f"{path}, {ids[row]}.txt, line {row - (ids == ids[row]).argmax() + 2}: found "
            f"{shown(lines_of_all[row], 60)}; expected HH:MM, a known parameter and a number: {_REMEDY}"
        )
    rows = cells.assign(id=ids, value=cells["value"].mask(cells["value"] == NOT_RECORDED))
    named = rows[rows["test"] == "RecordID"]
    if unnamed := {number for number, _ in records} - set(named.loc[named["value"] == named["id"], "id"]):
        raise RecordError(f"{path}, {min(unnamed)}.txt: its RecordID is missing or differs from its name: {_REMEDY}")
    return rows


def _split_lines(lines: pd.Series) -> pd.DataFrame:
    """Return time, test and value of each line, all missing where the line has another format."""
    # pyarrow's regular expressions are vectorised; those of pandas loop in Python.
    import pyarrow as pa
    import pyarrow.compute as pc

    number = r"-?(?:\d{1,12}\.?\d*|\.\d+)(?:[eE][-+]?0?\d)?"
    pattern = rf"^(?P<hours>\d{{1,3}}):(?P<minutes>[0-5]\d),(?P<test>\w*),(?P<value>{number})$"
    hours, minutes, test, value = pc.extract_regex(pa.array(lines.tolist(), pa.string()), pattern).flatten()
    hours, minutes, value = (part.cast(pa.float64()).to_pandas() for part in (hours, minutes, value))
    return pd.DataFrame({"time": hours + minutes / 60, "test": test.to_pandas(), "value": value})
