"""The stereotype of untrained models, from their scores."""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Any

import pandas as pd

from quorum.benchmark import metrics, tables
from quorum.statistics.crossed import Mean
from quorum.storage.tables import as_table


@dataclass(frozen=True)
class ModelSummary:
    """workforce: the male share by profession."""

    workforce: pd.Series
    parity_margin: float
    confidence: float

    def compare_models(self, audits: pd.DataFrame) -> pd.DataFrame:
        """Table model_stereotypes."""
        rows = [
            {"model": model, "measure": measure, **self._describe(metric, mean)}
            for (model, measure), scores in audits.groupby(["model", "measure"], sort=False)
            for metric, mean in metrics.compute(
                scores, self.workforce, self.parity_margin, is_sampled=measure == "sampled"
            ).items()
        ]
        return as_table(rows, tables.MODEL_STEREOTYPES)

    def _describe(self, metric: str, mean: Mean) -> dict[str, Any]:
        low, high = mean.interval(self.confidence, *metrics.BOUNDS.get(metric, (0, math.inf)))
        return {"metric": metric, "value": mean.value, "low": low, "high": high}
