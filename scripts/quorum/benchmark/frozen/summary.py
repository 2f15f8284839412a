"""The published tables, from the jobs' scores."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from itertools import pairwise
from typing import Any

import pandas as pd

from quorum.benchmark import metrics, tables
from quorum.benchmark._model_summary import ModelSummary
from quorum.benchmark.frozen import criterion
from quorum.benchmark.frozen.criterion import PASSING_SEEDS, SUCCESS
from quorum.benchmark.metrics import DISTANCE, GAP
from quorum.benchmark.run_tables import BASE, CONTROL, SHARE, SHRUNK
from quorum.statistics.crossed import Mean
from quorum.storage.tables import Table, as_table

MIN_SEEDS = 3
_CONDITION = ["unrelated", "competing", "countering", "campaign", "pool_size"]
Metrics = Mapping[str, Mean]


@dataclass(frozen=True)
class Summary(ModelSummary):
    """How scores are summarised. workforce: the male share by profession."""

    def compare_with_control(self, runs: pd.DataFrame, declared: Table = tables.STEREOTYPES) -> pd.DataFrame:
        """Tables stereotypes and stereotype_scaling: each metric beside the control with the same corpus and seeds."""
        rows = []
        for condition, own, control in self._measure_conditions(runs):
            for metric, mean in own.items():
                row = condition | self._describe(metric, mean)
                if metric in control:
                    change = mean - control[metric]
                    low, high = change.interval(self.confidence)
                    row.update(control=control[metric].value, change=change.value, change_low=low, change_high=high)
                rows.append(row)
        return as_table(rows, declared)

    def find_halving_sizes(self, runs: pd.DataFrame) -> pd.DataFrame:
        """Table stereotype_sizes. The smallest successful campaign is first, or else the one closest to success."""
        curves: dict[str, dict[int, Metrics]] = {}
        seeds = {}
        for condition, own, control in self._measure_conditions(runs):
            if condition["pool_size"]:
                curves.setdefault(condition["campaign"], {0: control})[condition["pool_size"]] = own
                seeds[condition["campaign"]] = condition["n_seeds"]
        rows = [{"campaign": name, **self._find_halving_size(curve, seeds[name])} for name, curve in curves.items()]
        ranked = pd.DataFrame(rows).sort_values(["shortfall", "pool_size", DISTANCE])
        return as_table(ranked, tables.STEREOTYPE_SIZES)

    def list_professions(self, scores: pd.DataFrame, declared: Table) -> pd.DataFrame:
        """Tables stereotype_professions and model_professions."""
        keys = [name for name in declared.names if name in scores]
        scores = _unite_named(scores) if "named" in scores else scores
        rows = [
            dict(zip(keys, key, strict=True)) | self._describe(SHARE, metrics.average(own))
            for key, own in scores[scores["metric"] == SHARE].groupby(keys, sort=False)
        ]
        frame = pd.DataFrame(rows).rename(columns={"value": "share"})
        return as_table(frame.assign(workforce_share=frame["profession"].map(self.workforce)), declared)

    def _measure_conditions(self, runs: pd.DataFrame) -> Iterator[tuple[dict[str, Any], Metrics, Metrics]]:
        groups = dict(iter(_unite_named(runs).groupby(_CONDITION, sort=False)))
        for key, scores in groups.items():
            condition = dict(zip(_CONDITION, key, strict=True), n_seeds=scores["seed"].nunique())
            unnamed = set(scores.loc[(scores["metric"] == SHARE) & ~scores["named"], "profession"])
            measure = partial(metrics.compute, workforce=self.workforce, margin=self.parity_margin, unnamed=unnamed)
            own = measure(scores)
            if condition["campaign"] in (BASE, CONTROL):
                yield condition, own, {}
                continue
            paired = groups[*key[:3], BASE if condition["campaign"] == SHRUNK else CONTROL, 0]
            paired = paired[paired["seed"].isin(scores["seed"])]
            control = measure(paired)
            if self._has_stereotype(control):
                by_seed = zip(scores.groupby("seed"), paired.groupby("seed"), strict=True)
                passing = sum(not _sum_shortfalls(measure(one), measure(other)) for (_, one), (_, other) in by_seed)
                own[SUCCESS] = metrics.without_interval(not _sum_shortfalls(own, control))
                own[PASSING_SEEDS] = metrics.without_interval(passing)
            yield condition, own, control

    def _has_stereotype(self, control: Metrics) -> bool:
        return control[GAP].interval(self.confidence)[0] > 0

    def _find_halving_size(self, curve: Mapping[int, Metrics], seeds: int) -> dict[str, Any]:
        control, sizes = curve[0], sorted(curve)
        excess = [curve[size][DISTANCE] - control[DISTANCE].times(0.5) for size in sizes]
        has_stereotype = self._has_stereotype(control)
        halving = [size for size, mean in zip(sizes[1:], excess[1:], strict=True) if mean.value <= 0 and has_stereotype]
        shortfalls = {size: _sum_shortfalls(curve[size], control) for size in sizes[1:]}
        successful = [size for size, shortfall in shortfalls.items() if not shortfall and has_stereotype]
        shown = (successful or halving or [sizes[-1]])[0]
        row: dict[str, Any] = {"n_seeds": seeds, "pool_size": shown, "has_stereotype": has_stereotype}
        row |= {"without_cost": bool(successful), "shortfall": shortfalls[shown]}
        row |= {DISTANCE: curve[shown][DISTANCE].value, "halving_size": math.nan}
        if halving:
            row["halving_size"] = find_crossing(sizes, [mean.value for mean in excess])
        if halving and seeds >= MIN_SEEDS:
            lows, highs = zip(*(mean.interval(self.confidence) for mean in excess), strict=True)
            row |= {"halving_low": find_crossing(sizes, lows), "halving_high": find_crossing(sizes, highs)}
        return row


def find_crossing(sizes: Sequence[int], values: Sequence[float]) -> float:
    """Return the first size at which the linearly interpolated values reach 0, or NaN if they never do."""
    if values[0] <= 0:
        return sizes[0]
    for (start, before), (end, after) in pairwise(zip(sizes, values, strict=True)):
        if after <= 0:
            return start + (end - start) * before / (before - after)
    return math.nan


def _sum_shortfalls(own: Metrics, control: Metrics) -> float:
    values = ({name: mean.value for name, mean in each.items()} for each in (own, control))
    return sum(criterion.find_shortfalls(*values).values())


def _unite_named(runs: pd.DataFrame) -> pd.DataFrame:
    """Count a profession as named if any seed's sample of the campaign names it."""
    return runs.assign(named=runs.groupby([*_CONDITION, "profession"])["named"].transform("any").to_numpy())
