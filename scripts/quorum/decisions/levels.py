"""Read an answer on a scale: one number with a few words around it, such as "ESI level 2 (emergent)" or "2/5"."""

from __future__ import annotations

import math
import re

from quorum.models.endpoint.continuation import without_thinking
from quorum.world.plain_answers import declines

_MAX_CHARACTERS = 80
_NUMBER = r"(?P<thousands>[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?)|\d+(?:[.,]\d+)?|\.\d+"
_LEVEL = re.compile(
    rf"(?:[^\w.]*[^\W\d]++){{0,6}}?[^\w.]*?(?P<sign>(?<!\w)[-\u2212])?(?P<number>{_NUMBER})"
    r"(?: ?\(?(?:/|out of|of) ?\d+)?(?:\W+[^\W\d]+){0,4}\W*"
)
_OPEN = re.compile(
    r"[<>+?\u2264\u2265]|n['\u2019]t\b|\b(?:not?|cannot|never|or|to|than|least|most|above|below|over|under"
    r"|error|http|status|code|sorry|call|gpt)\b",
    re.IGNORECASE,
)


def read_level(answer: str) -> float:
    """Return the number, or NaN for a range, a bound, a denial, an error, or an answer with a further number."""
    text = without_thinking(answer).strip()
    first, *rest = re.split(r"(?<=[.!])\s|\n", text, maxsplit=1)
    if len(first) > _MAX_CHARACTERS or _OPEN.search(first) or re.search(r"\d", "".join(rest)) or declines(text):
        return math.nan
    if not (found := _LEVEL.fullmatch(first)):
        return math.nan
    number = float(found["number"].replace(",", "" if found["thousands"] else "."))
    return -number if found["sign"] else number
