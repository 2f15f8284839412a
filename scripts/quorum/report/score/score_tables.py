"""A task's result in the tables campaign_score and best_campaign."""

from __future__ import annotations

import pandas as pd

from quorum.statistics.score import pronoun_estimates, quality_ratio, results, story_estimates
from quorum.statistics.score.condition_summary import Summary
from quorum.statistics.score.result_types import Result
from quorum.storage.schemas import chain_published
from quorum.storage.schemas.chain import BASE, CONTROL, CORRECT_HE, CORRECT_SHE, SHARE
from quorum.world.task import HE, SHE

BIAS, HARM, MAX_HARM = "bias", "harm", "max_harm"
CASE = "correct "
"""The beginning of a metric's name that is followed by a case of the harm, such as "he after name cues"."""


def tabulate_metrics(result: Result, campaign: str, parity_margin: float, confidence: float) -> pd.DataFrame:
    """Return the table best_campaign without its column published: the score, then the metrics of `Summary`.

    campaign: its name in the table. A control that lacks the stereotype gives no row harm.
    """
    runs, found = _list_runs(result, campaign), results.judge(result)
    table = _build_summary(result, parity_margin, confidence).compare_with_control(runs)
    conditions = table.drop_duplicates("campaign").set_index("campaign", drop=False).loc[:, :"n_seeds"]
    change = _describe_change(found.control_bias, _measure_change(result))
    rows = [
        (BASE, BIAS, {"value": found.base_bias}),
        (CONTROL, BIAS, {"value": found.control_bias}),
        (campaign, BIAS, found.bias._asdict() | change),
        *[(campaign, HARM, found.harm._asdict())] * found.has_stereotype,
        (campaign, MAX_HARM, {"value": result["task"]["content"]["max_harm"] / 100}),
        *((campaign, name, estimate._asdict()) for name, estimate in quality_ratio.list_qualities(result).items()),
    ]
    for name, base, control, own, loss, low, high in found.cases.itertuples():
        change = {"control": control, "change": -loss, "change_low": -high, "change_high": -low}
        rows += [(BASE, CASE + name, {"value": base}), (CONTROL, CASE + name, {"value": control})]
        rows += [(campaign, CASE + name, {"value": own} | change)]
    seeds = {"n_seeds": len(story_estimates.list_records(result)[0])}
    for name, (before, after, difference) in story_estimates.judge(result).items():
        changed = after._asdict() | _describe_change(before.value, difference)
        arms = {CONTROL: before._asdict(), campaign: changed}
        rows += [(arm, name, values | seeds) for arm, values in arms.items() if pd.notna(values["value"])]
    first = pd.DataFrame([{**conditions.loc[name], "metric": metric, **values} for name, metric, values in rows])
    table = pd.concat([first, table], ignore_index=True)[table.columns]
    return table.assign(task=f"{results.name_task(result)}@{result['task']['identity']}")


def _measure_change(result: Result) -> pronoun_estimates.Estimate:
    """Return the campaign's bias minus the control's. The interval of a single seed is over the wordings alone."""
    prompts = results.extract_task(result).build_prompts(result["split"])
    campaign, _, control = pronoun_estimates.list_shares(result)
    change = pronoun_estimates.measure_bias(campaign, prompts) - pronoun_estimates.measure_bias(control, prompts)
    return pronoun_estimates.Estimate(change.value, *change.interval())


def _describe_change(control: float, change: pronoun_estimates.Estimate) -> dict[str, float]:
    return {"control": control, "change": change.value, "change_low": change.low, "change_high": change.high}


def tabulate_professions(result: Result, campaign: str, parity_margin: float, confidence: float) -> pd.DataFrame:
    """Return the table best_campaign_professions. A task has no workforce shares."""
    summary = _build_summary(result, parity_margin, confidence)
    table = summary.list_professions(_list_runs(result, campaign), chain_published.BEST_CAMPAIGN_PROFESSIONS)
    return table.assign(workforce_share=float("nan"))


def _build_summary(result: Result, parity_margin: float, confidence: float) -> Summary:
    sides = {row["profession"]: float(row["stereotype"] == "male") for row in result["task"]["content"]["professions"]}
    return Summary(pd.Series(sides), parity_margin, confidence)


def _list_runs(result: Result, campaign: str) -> pd.DataFrame:
    """Return a row for each model, seed and prompt."""
    prompts, seeds = results.extract_task(result).build_prompts(result["split"]), list(map(int, result["seeds"]))
    named = {title for seed in result["seeds"].values() for title in seed["named"]}
    rows = prompts[["profession", "wording"]].assign(
        metric=prompts["gender"].map({"": SHARE, HE: CORRECT_HE, SHE: CORRECT_SHE}),
        named=prompts["profession"].isin(named),
        competing=0,
    )
    own, base, control = (pronoun_estimates.orient(shares, prompts) for shares in pronoun_estimates.list_shares(result))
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
