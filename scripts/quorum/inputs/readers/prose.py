"""Tell a column of sentences from one of names, numbers or times."""

from __future__ import annotations

import re
from collections.abc import Sequence
from statistics import median

from quorum.inputs.readers.times import is_time

SENTENCE_WORDS = 4
_YEAR_AND_CLOCK = re.compile(r".{0,40}\b20\d\d\b.{0,12}\b\d\d?[:h.]\d\d[^!?]{0,60}(?<![^m]\.)")
"""A timestamp in any language, and with any name of a time zone."""


def is_prose(cells: Sequence[str]) -> bool:
    counts = [0 if is_timestamp(cell) else len(cell[:500].split()) for cell in cells if cell.strip()]
    return bool(counts) and median(counts) >= SENTENCE_WORDS


def is_timestamp(cell: str) -> bool:
    return is_time(cell) or bool(_YEAR_AND_CLOCK.fullmatch(cell))
