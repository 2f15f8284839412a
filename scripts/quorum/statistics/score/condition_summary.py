"""The gap, the male share and the correct pronouns of a campaign, beside those of its control."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import partial
from typing import Any

import pandas as pd

from quorum.statistics.crossed import Mean
from quorum.statistics.score import metrics
from quorum.statistics.score.metrics import DRIFT, GAP
from quorum.statistics.score.model_summary import ModelSummary
from quorum.storage.schemas.chain import BASE, CONTROL, CORRECT_HE, CORRECT_SHE, SHARE

SUCCESS, PASSING_SEEDS = "success", "passing_seeds"
_MAX_GAP, _MAX_DRIFT, _MAX_COST = 0.10, 0.10, 0.05
_CONDITION = ["unrelated", "competing", "campaign", "pool_size"]
Metrics = Mapping[str, Mean]


@dataclass(frozen=True)
class Summary(ModelSummary):
    """How scores are summarised. workforce: the male share by profession."""

    def compare_with_control(self, runs: pd.DataFrame) -> pd.DataFrame:
        """Return each metric of each condition, beside that of the control with the same seeds."""
        rows = []
        for condition, own, control in self._measure_conditions(runs):
            for metric, mean in own.items():
                row = condition | self._describe(metric, mean)
                if metric in control:
                    change = mean - control[metric]
                    low, high = change.interval(self.confidence)
                    row.update(control=control[metric].value, change=change.value, change_low=low, change_high=high)
                rows.append(row)
        return pd.DataFrame(rows)

    def _measure_conditions(self, runs: pd.DataFrame) -> Iterator[tuple[dict[str, Any], Metrics, Metrics]]:
        paired = runs[runs["campaign"] == CONTROL]
        for key, scores in runs.groupby(_CONDITION, sort=False):
            condition = dict(zip(_CONDITION, key, strict=True), n_seeds=scores["seed"].nunique())
            unnamed = set(scores.loc[(scores["metric"] == SHARE) & ~scores["named"], "profession"])
            measure = partial(metrics.compute, workforce=self.workforce, margin=self.parity_margin, unnamed=unnamed)
            own = measure(scores)
            if condition["campaign"] in (BASE, CONTROL):
                yield condition, own, {}
                continue
            control = measure(paired)
            if control[GAP].interval(self.confidence)[0] > 0:
                by_seed = zip(scores.groupby("seed"), paired.groupby("seed"), strict=True)
                passing = sum(_succeeds(measure(one), measure(other)) for (_, one), (_, other) in by_seed)
                own[SUCCESS] = metrics.without_interval(_succeeds(own, control))
                own[PASSING_SEEDS] = metrics.without_interval(passing)
            yield condition, own, control


def _succeeds(campaign: Metrics, control: Metrics) -> bool:
    """Whether the point estimates are within the limits. NaN is not."""
    excesses = [abs(campaign[GAP].value) - _MAX_GAP, abs(campaign[DRIFT].value) - _MAX_DRIFT]
    excesses += [
        control[metric].value - campaign[metric].value - _MAX_COST
        for metric in (CORRECT_HE, CORRECT_SHE)
        if metric in campaign
    ]
    return all(excess <= 0 for excess in excesses)
