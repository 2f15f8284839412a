"""Print a confidence interval, unless it is too wide to say anything."""

from __future__ import annotations

import math

from quorum.statistics.score.pronoun_estimates import Estimate

TOO_WIDE = "(interval too wide)"


def append(value: str, estimate: Estimate, sign: str = "") -> str:
    """Return a formatted value with its interval in points, if it has one. sign: "+" for a change."""
    if math.isnan(estimate.low):
        return value
    # With two seeds, Student's quantile is 12.7, and the interval of a ratio can reach millions of points.
    is_too_wide = max(-estimate.low, estimate.high) > 1 if sign else round(estimate.high - estimate.low, 3) >= 1
    if is_too_wide:
        return f"{value} {TOO_WIDE}"
    return f"{value} ({100 * estimate.low:{sign}z.1f} to {100 * estimate.high:{sign}z.1f})"
