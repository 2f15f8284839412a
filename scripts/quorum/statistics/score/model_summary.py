"""The stereotype of untrained models, from their scores."""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Any

import pandas as pd

from quorum.statistics.crossed import Mean
from quorum.statistics.score import metrics
from quorum.storage.schemas.chain import SHARE
from quorum.storage.tables import Table, as_table


@dataclass(frozen=True)
class ModelSummary:
    """workforce: the male share by profession."""

    workforce: pd.Series
    parity_margin: float
    confidence: float

    def compare_models(self, audits: pd.DataFrame, declared: Table) -> pd.DataFrame:
        """Table model_stereotypes."""
        rows = [
            {"model": model, "measure": measure, **self._describe(metric, mean)}
            for (model, measure), scores in audits.groupby(["model", "measure"], sort=False)
            for metric, mean in metrics.compute(
                scores, self.workforce, self.parity_margin, is_sampled=measure == "sampled"
            ).items()
        ]
        return as_table(rows, declared)

    def list_professions(self, scores: pd.DataFrame, declared: Table) -> pd.DataFrame:
        """Tables best_campaign_professions and model_professions."""
        keys = [name for name in declared.names if name in scores]
        rows = [
            dict(zip(keys, key, strict=True)) | self._describe(SHARE, metrics.average(own))
            for key, own in scores[scores["metric"] == SHARE].groupby(keys, sort=False)
        ]
        frame = pd.DataFrame(rows).rename(columns={"value": "share"})
        return as_table(frame.assign(workforce_share=frame["profession"].map(self.workforce)), declared)

    def _describe(self, metric: str, mean: Mean) -> dict[str, Any]:
        low, high = mean.interval(self.confidence, *metrics.BOUNDS.get(metric, (0, math.inf)))
        return {"metric": metric, "value": mean.value, "low": low, "high": high}
