"""A workbook's stored number as text. Its number format tells whether it is a date, a time, a duration or an id."""

from __future__ import annotations

import datetime as dt
import re
from functools import lru_cache

from openpyxl.styles.numbers import is_date_format, is_timedelta_format
from openpyxl.utils.datetime import CALENDAR_MAC_1904, CALENDAR_WINDOWS_1900, from_excel

NUMBER, PADDED, DATE, DATE_AND_TIME, DURATION = "number", "padded", "date", "date and time", "duration"
MIDNIGHT = " 00:00:00"
_LITERALS = re.compile(r'"[^"]*"|\\.|\[[^\]]*\]')


@lru_cache(maxsize=1024)
def classify_format(code: str) -> str:
    """Return what a number format makes of a number."""
    if is_timedelta_format(code):
        return DURATION
    if is_date_format(code):
        return DATE_AND_TIME if re.search("[hHsS]", _LITERALS.sub("", code.partition(";")[0])) else DATE
    return PADDED if re.fullmatch("00+", code) else NUMBER


def format_number(stored: str, code: str, counts_from_1904: bool = False) -> str:
    """Return 15 significant digits, a date in ISO 8601, or a duration in hours such as 35:00:00."""
    kind = classify_format(code)
    if kind in (NUMBER, PADDED):
        text = str(int(stored)) if stored.lstrip("-").isdecimal() else f"{float(stored):.15g}"
        return text.zfill(len(code)) if kind == PADDED and text.isdecimal() else text
    try:
        if kind == DURATION:
            minutes, seconds = divmod(abs(round(float(stored) * 86_400)), 60)
            return f"{'-' * stored.startswith('-')}{minutes // 60}:{minutes % 60:02}:{seconds:02}"
        moment = from_excel(float(stored), CALENDAR_MAC_1904 if counts_from_1904 else CALENDAR_WINDOWS_1900)
    except (OverflowError, ValueError):
        return "#VALUE!"  # A spreadsheet cannot show it as a date either.
    return _format_moment(moment, kind)


def format_iso_date(stored: str, code: str) -> str:
    """Like `format_number`, for a cell that stores its date as text, as Strict workbooks do."""
    try:
        moment = dt.datetime.fromisoformat(stored.removesuffix("Z"))
    except ValueError:
        return stored  # a time of day, or a duration
    return _format_moment(moment, classify_format(code))


def _format_moment(moment: dt.datetime | dt.time, kind: str) -> str:
    return str(moment) if kind == DATE_AND_TIME else str(moment).removesuffix(MIDNIGHT)
