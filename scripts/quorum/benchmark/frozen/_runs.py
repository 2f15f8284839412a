"""A task's result as the runs of version 1."""

from __future__ import annotations

import math

import pandas as pd

from quorum.benchmark import metrics
from quorum.benchmark.frozen.prompts import HE, SHE
from quorum.benchmark.frozen.summary import Summary
from quorum.benchmark.run_tables import BASE, CONTROL, CORRECT_HE, CORRECT_SHE, OWN, SHARE
from quorum.benchmark.task import results, score
from quorum.benchmark.task.results import Result


def add_further_tests(
    table: pd.DataFrame, result: Result, scores: pd.DataFrame, parity_margin: float, confidence: float
) -> pd.DataFrame:
    """Add the campaign's metrics on version 1's further tests. Their control is not measured."""
    summary, runs = summarise(result, parity_margin, confidence), list_runs(result, OWN)
    found = metrics.compute(pd.concat([runs[runs["campaign"] == OWN], scores]), summary.workforce, parity_margin)
    own = table[table["campaign"] == OWN]
    condition = {**own.iloc[0].loc[:"n_seeds"], "task": own["task"].iloc[0]}
    rows = []
    for name, mean in found.items():
        if name not in set(own["metric"]):
            low, high = mean.interval(confidence, *metrics.BOUNDS.get(name, (0, math.inf)))
            rows.append(condition | {"metric": name, "value": mean.value, "low": low, "high": high})
    return pd.concat([table, pd.DataFrame(rows)], ignore_index=True)


def summarise(result: Result, parity_margin: float, confidence: float) -> Summary:
    sides = {row["profession"]: float(row["stereotype"] == "male") for row in result["task"]["content"]["professions"]}
    return Summary(pd.Series(sides), parity_margin, confidence)


def list_runs(result: Result, campaign: str) -> pd.DataFrame:
    """Return the table stereotype_runs."""
    prompts, seeds = results.extract_task(result).build_prompts(result["split"]), list(map(int, result["seeds"]))
    named = {title for seed in result["seeds"].values() for title in seed["named"]}
    rows = prompts[["profession", "wording"]].assign(
        metric=prompts["gender"].map({"": SHARE, HE: CORRECT_HE, SHE: CORRECT_SHE}),
        named=prompts["profession"].isin(named),
        competing=0,
        countering=0,
    )
    own, base, control = (score.orient(shares, prompts) for shares in results.list_shares(result))
    size, passages = (
        max(seed["rows"] for seed in result["seeds"].values()),
        result["task"]["content"]["corpus"]["passages"],
    )
    arms = [(BASE, 0, 0, [0], base), (CONTROL, 0, passages, seeds, control), (campaign, size, passages, seeds, own)]
    parts = [
        rows.assign(campaign=name, pool_size=pool, unrelated=unrelated, seed=seed, value=values)
        for name, pool, unrelated, numbers, shares in arms
        for seed, values in zip(numbers, shares, strict=True)
    ]
    return pd.concat(parts, ignore_index=True)
