"""Recognise dates, clock times and durations in the spellings that people type, without converting them."""

from __future__ import annotations

import re

_MONTHS = (
    "jan(?:uary|uar|vier)?|feb(?:ruary|ruar|rero)?|f[eé]v(?:r|rier)?|mar(?:ch|s|zo)?|m[aä]rz?|mrz|apr(?:il)?|avr(?:il)?"
    "|may|mai|mayo|jun(?:e|i|io)?|juin|jul(?:y|i|io)?|juil(?:let)?|aug(?:ust)?|ao[uû]t|sep(?:t|tember|tembre|tiembre)?"
    "|o[ck]t(?:ober|obre|ubre)?|nov(?:ember|embre|iembre)?|d[eé][cz](?:ember|embre)?|ene(?:ro)?|abr(?:il)?|ago(?:sto)?"
    "|dic(?:iembre)?"
)
_WEEKDAYS = "(?:mon|tue|tues|wed|wednes|thu|thur|thurs|fri|sat|satur|sun)(?:day)?"
_UNITS = "[dhms]|mins?|minutes?|secs?|seconds?|hrs?|hours?|days?|wks?|weeks?|months?|yrs?|years?|std|tage?"
_FILLERS = r"st|nd|rd|th|of|at|and|de|uhr|t|z|[ap]\.?m|utc|gmt|[a-z]{1,3}[sd]?t|\w+ (?:standard|daylight|summer) time"
_LETTERS = r"[^\W\d_]"
_KNOWN_WORD = re.compile(
    rf"(?<!{_LETTERS})(?:{_FILLERS}|{_MONTHS}|{_WEEKDAYS}|{_UNITS})(?!{_LETTERS})|[年月日時时分秒]"
)
_SIGN = re.compile(
    r"\d:\d\d(?!\d)|\d{1,4}([-/.]) ?\d\d?\1 ?\d{2,4}|^\d{4}[-/.](?:0[1-9]|1[0-2])$|^\d\d?\.\d\d?\.$|^\d\d?[-/]\d{4}$"
    rf"|^\d{{8}}[t ]\d{{4}}|\d[年月]|(?<!{_LETTERS})(?:{_MONTHS})(?!{_LETTERS})"
    rf"|\d ?(?:{_UNITS}|[ap]\.?m|uhr)(?!{_LETTERS})"
)
_CODED = re.compile(r"p(?=.*\d)(?:\d+[ymwd])*(?:t(?:[\d.]+[hms])+)?|\d{4}[- ]?[wq]\d\d?(?:-\d)?|q[1-4][-/ ]?\d{2,4}")
_DAY_MONTH_YEAR = re.compile(
    rf"(?:{_LETTERS}+\.?,? )?\d\d?\.?[ -](?:de )?{_LETTERS}{{3,}}\.?,?[ -](?:de )?(?:19|20)\d\d(?:,? \d\d?:[\d:]+)?"
)
"""A date whose month and weekday are words of any language."""
_RANGE = re.compile(r"\d+ ?[-\u2013] ?\d+ ?[a-z]+|.*[<>].*|\d+\+.*")
_LONGEST = 80


def is_time(cell: str) -> bool:
    """Whether a cell is nothing but a date, a time or a duration. A band such as "1-2 days" is a category."""
    if len(cell) > _LONGEST or not re.search(r"\d", text := " ".join(cell.casefold().split())):
        return False
    if _CODED.fullmatch(text) or _DAY_MONTH_YEAR.fullmatch(text):
        return True
    has_other_words = re.search(_LETTERS, _KNOWN_WORD.sub("", text))
    return bool(_SIGN.search(text)) and not has_other_words and not _RANGE.fullmatch(text)
