"""Whether a measure is within its limits: equivalence and non-inferiority tests with three outcomes."""

from __future__ import annotations

import math
from dataclasses import dataclass

from quorum.statistics.crossed import CONFIDENCE, Mean

ONE_SIDED = 0.90
"""Each end of this interval is a one-sided 95% limit."""
MOST_SEEDS = 30
_DECIMALS = 9


@dataclass(frozen=True)
class Check:
    """One measure against its limits.

    allowance: how much further out a single seed must lie to fail, since another training gives another result.
    confidence: that of the interval which must lie within the limits. With 0, the mean alone must.
    family: the number of checks among which the worst is picked. A failure has Bonferroni's correction for them.
    """

    measure: str
    mean: Mean
    allowance: float
    least: float = -math.inf
    most: float = math.inf
    confidence: float = ONE_SIDED
    family: int = 1
    case: str = ""

    @property
    def seeds(self) -> int:
        """The number of trainings behind the mean."""
        return len(self.mean.errors)

    @property
    def is_within(self) -> bool:
        """Whether the mean lies within the limits."""
        return self._contains(self.mean.value, self.mean.value)

    @property
    def passes(self) -> bool:
        """Whether the measure is shown to be within the limits. One seed never shows that."""
        return self.seeds > 1 and self._contains(*self.mean.interval(self.confidence))

    @property
    def fails(self) -> bool:
        """Whether the 95% interval lies wholly outside the limits."""
        low, high = self.mean.interval(self.failing_confidence)
        allowance = self.allowance if self.seeds == 1 else 0
        if self.seeds == 1 and math.isnan(low):
            low = high = self.mean.value
        return round(high + allowance, _DECIMALS) < self.least or round(low - allowance, _DECIMALS) > self.most

    def count_seeds_to_settle(self) -> int | None:
        """Return about how many seeds would pass or fail the check, if the mean and the spread stayed as they are.

        None if one seed says nothing of the spread, or if MOST_SEEDS would not do.
        """
        if self.passes or self.fails:
            return self.seeds
        if self.seeds < 2 or math.isnan(self.mean.value):
            return None
        distance = min(abs(self.mean.value - limit) for limit in (self.least, self.most))
        confidence = self.confidence if self.is_within else self.failing_confidence
        more = range(self.seeds + 1, MOST_SEEDS + 1)
        return next((seeds for seeds in more if self.mean.forecast_margin(seeds, confidence) < distance), None)

    @property
    def failing_confidence(self) -> float:
        """That of the interval which must lie outside the limits."""
        return 1 - (1 - CONFIDENCE) / self.family

    def _contains(self, low: float, high: float) -> bool:
        return self.least <= round(low, _DECIMALS) and round(high, _DECIMALS) <= self.most
