"""Parsing of the value and time columns of a custom time series, and of its landmark."""

from __future__ import annotations

import datetime as dt
import re

import pandas as pd

from quorum.inputs.readers import cells, foreign

_ZONE, _UTC = r":\d\d[\d:.,]*\s*(?:Z|[+-]\d\d(?::?\d\d)?)$", r"(?:Z|[+-]00(?::?00)?)$"

_DAY, _ANY_ZONE = r"\d{4}-?\d\d-?\d\d", r"\s*(?:Z|[+-]\d\d(?::?\d\d)?)?"
# What a time is rounded to, by its length.
_UNITS = {
    "years": r"\d{4}",
    "months": r"\d{4}-\d\d",
    "days": _DAY,
    "hours": rf"{_DAY}[T ]\d\d{_ANY_ZONE}",
    "minutes": rf"{_DAY}[T ]\d\d:?\d\d{_ANY_ZONE}",
    "seconds": rf"{_DAY}[T ]\d\d:?\d\d:?\d\d{_ANY_ZONE}",
}


def read_numbers(column: pd.Series, advice: str = "correct or clear it") -> pd.Series:
    """Numbers; NaN where missing."""
    numbers, others = cells.numbers(column)
    if not others.empty:
        raise ValueError(
            f"column {column.name} has {foreign.shown(others.iloc[0])[:40]!r} in row {others.index[0] + 1}, which is "
            f"not a number; {advice}"
        )
    return numbers


def read_times(column: pd.Series, landmark: object) -> tuple[pd.Series, float]:
    """Times and landmark as numbers of one unit: as they are, or days since the landmark if that is a date."""
    at = _moment(landmark)
    if isinstance(at, float):
        times = read_numbers(
            column,
            f"the landmark {landmark} is a number, so times must be numbers in the same unit (such as hours since "
            "admission), not clock times or dates",
        )
        what = "number"
        if at % 1 and (times.dropna() % 1 == 0).all() and (times == at // 1).any():
            cells.warn(
                f"column {column.name} holds whole numbers, but the landmark is {at:g}: all measurements at time "
                f"{at // 1:g} count as before the landmark"
            )
    else:
        texts = cells.texts(column)
        if pd.to_numeric(texts, errors="coerce").notna().all():
            raise ValueError(
                f"column {column.name} holds numbers, but the landmark {landmark} is a date; use the same format for "
                "both"
            )
        _require_one_zone(texts, column.name, landmark)
        dates = pd.to_datetime(texts, utc=True, format="ISO8601", errors="coerce")
        _require_no_rough_times(texts, dates, at, column.name, landmark)
        times, at, what = (dates - at) / pd.Timedelta(days=1), 0.0, "date (2024-12-31 or 2024-12-31 13:45)"
    if times.isna().any():
        row = cells.row_of(times.isna())
        found = foreign.shown(column.iloc[row - 1])[:40] or "nothing"
        raise ValueError(f"column {column.name} holds {found} in row {row}; expected a {what}")
    return times, at


def _require_one_zone(texts: pd.Series, name: object, landmark: object) -> None:
    """Raises ValueError where some of times and landmark have a zone, and others none. Without one is as UTC."""
    zoned = texts.str.contains(_ZONE)
    elsewhere = bool(re.search(_ZONE, str(landmark)) and not re.search(_UTC, str(landmark)))
    if not (elsewhere or (zoned & ~texts.str.contains(_UTC)).any()):
        return
    if not re.search(_ZONE, str(landmark)):
        raise ValueError(
            f"column {name} has times with a time zone ({texts[zoned].iloc[0]}), but the landmark {landmark} has "
            "none; add the time zone to the landmark"
        )
    if not zoned.all():
        row = cells.row_of(~zoned)
        raise ValueError(
            f"column {name} holds a time without a time zone in row {row} ({foreign.shown(texts[row - 1])[:40]}), but "
            f"the landmark {landmark} has one; give all of them a time zone, or none"
        )


def _require_no_rough_times(
    texts: pd.Series, dates: pd.Series, at: pd.Timestamp, name: object, landmark: object
) -> None:
    """Raises ValueError for a time that may lie on either side of the landmark, as a day does if that is an hour."""
    near = dates[(dates < at) & (dates > at - pd.Timedelta(days=366))]
    for unit, pattern in _UNITS.items():
        rough = near[texts[near.index].str.fullmatch(pattern)]
        rough = rough[rough + pd.DateOffset(**{unit: 1}) > at]
        if not rough.empty:
            row = rough.index[0] + 1
            raise ValueError(
                f"column {name} holds {texts[row - 1]} in row {row}, which may be before or after the landmark "
                f"{landmark}; write the times and the landmark with the same precision"
            )


def _moment(landmark: object) -> float | pd.Timestamp:
    if isinstance(landmark, int | float):
        return float(landmark)
    try:
        moment = pd.Timestamp(dt.datetime.fromisoformat(str(landmark).strip()))
    except ValueError:
        raise ValueError(
            f"the landmark {landmark!r} is neither a number nor a date such as 2024-12-31 or 2024-12-31 13:45"
        ) from None
    return moment.tz_convert("UTC") if moment.tzinfo else moment.tz_localize("UTC")
