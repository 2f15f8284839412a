"""The campaign that the study follows, and the parameter of the rules that write the filters' texts."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.statistics.score.result_types import Result
from quorum.statistics.score.score_spec import ScoreSpec
from quorum.storage.plain import escaped
from quorum.studies.filter_study.campaign_texts import OF_TASK
from quorum.studies.filter_study.settings import describe_benchmark
from quorum.workflow.chain import best_results, task_plan
from quorum.world.task import PLAIN, earlier_tasks


def read_filtered(config: Mapping[str, Any]) -> Result:
    """Return the result of the task's best campaign, or exit with the commands that make one."""
    try:
        evidence = best_results.read_configured(config, is_for_plain_rows=task_plan.name_task(config) == PLAIN)
    except ValueError as error:
        raise SystemExit(escaped(f"error: {error}")) from None
    if not evidence.filtered:
        raise SystemExit(escaped(f"error: {evidence.describe_lack()}"))
    return evidence.filtered


def name_task(config: Mapping[str, Any]) -> str:
    """Return the task of an export, as the user would type it. A campaign that is named has plain rows."""
    if config["stereotypes"]["task"]:
        return config["stereotypes"]["task"]
    return (
        earlier_tasks.name_stored(read_filtered(config)["task"])
        if config["filter_study"]["campaign"] == OF_TASK
        else PLAIN
    )


def has_chats(result: Result) -> bool:
    """Whether the campaign is filtered among the task's own corpus, and not among medical sentences."""
    return not best_results.is_plain(result)


def covers(result: Result, plan: task_plan.Plan, score: ScoreSpec) -> bool:
    """Whether a result has the trainings that a score of its rows asks for."""
    scored = result["task"]["identity"], result["tokens"], result["versions"]["precision"]
    has_seeds = all(str(seed) in result["seeds"] for seed in score.seeds)
    return has_seeds and scored == (plan.task.identity, score.tokens, plan.precision)


def describe_with_rows(config: Mapping[str, Any], result: Result | None) -> dict[str, Any]:
    """As `describe_benchmark`. result: that of the task's campaign, which has no file, so its rows are a parameter."""
    wanted = describe_benchmark(config)
    if not result:
        return wanted
    task = {"task": task_plan.pack(task_plan.read(config))} if has_chats(result) else {}
    return wanted | {"rows": result["campaign"]["rows"]} | task
