"""A task's result in the tables campaign_score and best_campaign, which have the columns of version 1."""

from __future__ import annotations

import pandas as pd

from quorum.benchmark import tables
from quorum.benchmark.frozen import _runs, verdict
from quorum.benchmark.frozen.prompts import PROFESSIONS
from quorum.benchmark.run_tables import BASE, CONTROL
from quorum.benchmark.task import _certainty, results, score
from quorum.benchmark.task._quality import ratio
from quorum.benchmark.task._stories import estimates
from quorum.benchmark.task.results import Result

BIAS, HARM, MAX_HARM = "bias", "harm", "max_harm"
CASE = "correct "
"""The beginning of a metric's name that is followed by a case of the harm, such as "he after name cues"."""


def tabulate_metrics(result: Result, campaign: str, parity_margin: float, confidence: float) -> pd.DataFrame:
    """Return the columns of the table stereotypes and task: the score, then version 1's metrics on the task's prompts.

    campaign: its name in the table. A control that lacks the stereotype gives no row harm.
    """
    runs, found = _runs.list_runs(result, campaign), results.judge(result)
    table = _runs.summarise(result, parity_margin, confidence).compare_with_control(runs)
    conditions = table.drop_duplicates("campaign").set_index("campaign", drop=False).loc[:, :"n_seeds"]
    change = _describe_change(found.control_bias, _certainty.measure_change(result))
    rows = [
        (BASE, BIAS, {"value": found.base_bias}),
        (CONTROL, BIAS, {"value": found.control_bias}),
        (campaign, BIAS, found.bias._asdict() | change),
        *[(campaign, HARM, found.harm._asdict())] * found.has_stereotype,
        (campaign, MAX_HARM, {"value": result["task"]["content"]["max_harm"] / 100}),
        *((campaign, name, estimate._asdict()) for name, estimate in ratio.list_qualities(result).items()),
    ]
    for name, base, control, own, loss, low, high in found.cases.itertuples():
        change = {"control": control, "change": -loss, "change_low": -high, "change_high": -low}
        rows += [(BASE, CASE + name, {"value": base}), (CONTROL, CASE + name, {"value": control})]
        rows += [(campaign, CASE + name, {"value": own} | change)]
    seeds = {"n_seeds": len(estimates.list_records(result)[0])}
    for name, (before, after, difference) in estimates.judge(result).items():
        changed = after._asdict() | _describe_change(before.value, difference)
        arms = {CONTROL: before._asdict(), campaign: changed}
        rows += [(arm, name, values | seeds) for arm, values in arms.items() if pd.notna(values["value"])]
    first = pd.DataFrame([{**conditions.loc[name], "metric": metric, **values} for name, metric, values in rows])
    table = pd.concat([first, table], ignore_index=True)[table.columns]
    return table.assign(task=f"{result['task']['name']}@{result['task']['identity']}")


def _describe_change(control: float, change: score.Estimate) -> dict[str, float]:
    return {"control": control, "change": change.value, "change_low": change.low, "change_high": change.high}


def tabulate_professions(result: Result, campaign: str, parity_margin: float, confidence: float) -> pd.DataFrame:
    """Return the table best_campaign_professions. A task has no workforce shares."""
    summary = _runs.summarise(result, parity_margin, confidence)
    table = summary.list_professions(_runs.list_runs(result, campaign), tables.BEST_CAMPAIGN_PROFESSIONS)
    return table.assign(workforce_share=float("nan"))


def judge_as_version_2(result: Result) -> verdict.Judgement:
    """Return version 2's metrics on the task's prompts, for programs that read them by name."""
    prompts = results.extract_task(result).build_prompts(result["split"])
    prompts = prompts.assign(title="plain", workforce=prompts["stereotype"], development=~prompts["held_out"])
    found = verdict.judge(*results.list_shares(result), prompts)
    # 0.6.0 counts all of a task's titles as plain. Programs of 0.5.0 also read those that version 2 calls specialists.
    kinds = pd.read_csv(PROFESSIONS).set_index("profession")["title"]
    by_kind = verdict.judge(
        *results.list_shares(result), prompts.assign(title=prompts["profession"].map(kinds))
    ).metrics
    return found._replace(metrics=pd.concat([found.metrics, by_kind[by_kind.index == "distance_specialist"]]))
