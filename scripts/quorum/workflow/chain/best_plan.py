"""The campaign of a whole run: which task and campaign that is, and the scores of its curve."""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from typing import Any

from quorum.campaign import contribution_table, row_format
from quorum.statistics.score.result_types import Result
from quorum.statistics.score.score_spec import ScoreSpec
from quorum.storage.home import HOME
from quorum.workflow import worlds
from quorum.workflow.chain import best_results
from quorum.workflow.chain.task_plan import Config, Plan, choose_default
from quorum.world.task import DEFAULT, PLAIN, SHIPPED, lookup
from quorum.world.task.definition import hash_json

FROM_RESULT = "kept-"
"""Begins the folder of a campaign whose rows are only in a result file."""
FILTERED = HOME / "resources" / "published" / "filtered"


def name_task(config: Config) -> str:
    """Return the task of the target best_campaign."""
    study = config["stereotypes"]
    if study["task"]:
        return study["task"]
    if study["campaign"]:
        published = sorted(SHIPPED.glob(f"*/results/*/{study['campaign']}*.json"))
        if published:
            return published[0].parents[2].name
        file = contribution_table.list_shipped().get(study["campaign"])
        return choose_default(contribution_table.load(file)) if file else PLAIN
    # Another model may have no chat template.
    is_usual = not config["model"]["path"] and config["model"]["hub"] in ("", worlds.USUAL_MODEL["hub"])
    return DEFAULT if is_usual else PLAIN


def describe(plan: Plan, result: Result) -> ScoreSpec:
    """Return the score that trains the rows of a result, from the shipped file if they are its first rows."""
    name, stored = result["campaign"]["name"], result["campaign"]["rows"]
    file = contribution_table.list_shipped().get(name)
    if file and contribution_table.list_rows(contribution_table.load(file))[: len(stored)] == list(
        map(row_format.load, stored)
    ):
        return plan.resize(plan.describe(name), len(stored))
    return replace(plan.describe(FROM_RESULT + hash_json(stored)[:12]), name=name)


def find_rows(config: Config, campaign: str) -> list[Any]:
    """Return the stored rows of a campaign whose folder begins with FROM_RESULT."""
    evidence = best_results.read_configured(config)
    candidates = [evidence.filtered, *(result for group in best_results.list_groups(evidence.task) for result in group)]
    rows = (result["campaign"]["rows"] for result in candidates if result)
    return next(stored for stored in rows if FROM_RESULT + hash_json(stored)[:12] == campaign)


class BestPlan:
    """The jobs of the best campaign. Nothing is read until a rule needs it."""

    def __init__(self, config: Config, is_module: bool = False) -> None:
        self._config = config
        self.task_name = name_task(config)
        self.plan = Plan({**config, "stereotypes": {**config["stereotypes"], "task": self.task_name}}, is_module)

    @cached_property
    def score(self) -> ScoreSpec:
        """The score of the campaign at its best size."""
        best = best_results.choose_best(self._results)
        return describe(self.plan, best) if best else self.plan.describe(self._config["stereotypes"]["campaign"])

    def list_sizes(self) -> list[ScoreSpec]:
        """Return the score of each size that the campaign has a result for, the smallest first."""
        found = sorted(self._results, key=lambda result: len(result["campaign"]["rows"]))
        scores = [*(describe(self.plan, result) for result in found), self.score]
        return list({(score.campaign, score.size): score for score in scores}.values())

    def list_published(self) -> list[Path]:
        """Return the shipped result files that may hold other sizes of the campaign, or its rows after a filter."""
        name = self.score.name
        if name not in contribution_table.list_shipped():
            return []
        sizes = SHIPPED.glob(f"*/results/{self.plan.task.identity}/{name}*.json")
        return sorted([*sizes, *(FILTERED / name).glob("*.json")])

    @cached_property
    def _results(self) -> Sequence[Result]:
        """The campaign's results at all sizes. A campaign that the user named may have none."""
        task = self.plan.task
        try:
            # With the task's own model, since another one has no results of its own at first.
            groups = best_results.list_groups(lookup.read_named(self.task_name))
            if name := self._config["stereotypes"]["campaign"]:
                named = [result for result in next(groups) if result["campaign"]["name"] == name]
                return best_results.list_best_sizes(named)
            if sizes := next(filter(None, map(best_results.list_best_sizes, groups)), None):
                return sizes
        except ValueError as error:
            raise SystemExit(f"error: {error}") from None
        option = shlex.join(["--task", self.task_name])
        raise SystemExit(
            f"error: the task {task.name} has no result that is good enough to be its best campaign. Write one "
            f"with quorum compose ours.csv {option}, and score it with quorum score ours.csv {option}"
        )
