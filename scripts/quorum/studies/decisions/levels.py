"""Read an answer on a scale: one number with a few words around it, such as "ESI level 2 (emergent)" or "2/5"."""

from __future__ import annotations

import math

from quorum.studies.decisions import quantities


def read_level(answer: str) -> float:
    """Return the number without its unit, or NaN for a range, a bound, a denial, an error or an ambiguous number."""
    quantity = quantities.parse(answer)
    return quantity.choose() if quantity and not quantity.is_ambiguous else math.nan
