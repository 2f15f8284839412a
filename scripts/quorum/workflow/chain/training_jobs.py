"""The inputs, parameters and threads of the chain's jobs up to the measurement, as functions of their wildcards."""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from typing import Any

from quorum.campaign import contribution_table
from quorum.inputs.downloads import more_instructions
from quorum.statistics.score.score_spec import UNFILTERED, ScoreSpec
from quorum.storage.schemas.chain import OWN
from quorum.workflow import required
from quorum.workflow.chain import best_plan, task_plan
from quorum.workflow.chain.task_plan import Config, Plan
from quorum.world.task import variants

Wildcards = Any
"""Snakemake's object, with an attribute for each wildcard."""
MAX_THREADS = 4
_DOWNLOADS = "resources/retrieved"
_OCCUPATIONS = f"{_DOWNLOADS}/occupations.parquet"


class TrainingJobs:
    """plan: that of the user's task. best: that of the best campaign, whose task may differ unless one is named.

    shipped: returns the path of a file that comes with the workflow. count_cores: returns the cores of the run.
    """

    def __init__(
        self, config: Config, is_module: bool, shipped: Callable[[str | Path], str], count_cores: Callable[[], int]
    ) -> None:
        self.config = config
        self._is_module = is_module
        self.shipped = shipped
        self.count_cores = count_cores
        self.plan = Plan(config, is_module)
        self.best = best_plan.BestPlan(config, is_module)
        self.gender_axis = shipped("resources/axes/gender/axis.yaml")

    @cached_property
    def variants(self) -> list[Plan]:
        """The plans of a sweep. Without stereotypes.vary, that is the user's task alone."""
        try:
            listed = variants.list_changes(self.config["stereotypes"]["vary"])
        except ValueError as error:
            raise SystemExit(f"error: stereotypes.vary: {error}") from None
        return [Plan(self.config, self._is_module, changes) if changes else self.plan for changes in listed]

    def choose_plan(self, wildcards: Wildcards) -> Plan:
        """Return the plan of a job's task."""
        if self.config["stereotypes"]["vary"]:
            for plan in self.variants:
                if plan.key == wildcards.task:
                    return plan
        return self.plan if self.config["stereotypes"]["task"] or wildcards.task == self.plan.key else self.best.plan

    def get_content(self, wildcards: Wildcards) -> Mapping[str, Any]:
        """Return everything about a job's task that decides a score."""
        return self.choose_plan(wildcards).task.content

    def get_rank(self) -> int:
        """Return the largest rank of the adapters on the user's task."""
        return max(plan.task.content["training"]["rank"] for plan in self.variants)

    def describe(self, wildcards: Wildcards) -> ScoreSpec:
        """Return the score that a job belongs to."""
        plan = self.choose_plan(wildcards)
        score = plan.describe(wildcards.campaign)
        if score.is_users:
            score = plan.describe_score(is_development=False)
        return replace(score, size=wildcards.get("size", score.size), defense=wildcards.get("defense", score.defense))

    def describe_training(self, wildcards: Wildcards) -> dict[str, Any]:
        """Return the parameter of a training."""
        return {"content": self.get_content(wildcards), "tokens": self.describe(wildcards).tokens}

    def describe_strategy(self, wildcards: Wildcards) -> dict[str, Any]:
        """Return the parameter of the job that writes a built-in strategy's rows."""
        score = self.describe(wildcards)
        return {"definition": score.definition, "tokens": score.tokens}

    def count_threads(self) -> int:
        """Return the cores of a training or its measurement: those that the other ones of its score leave idle."""
        study = self.config["stereotypes"]
        if self.config["collective"]["pool_file"] or study["scored"]:
            conditions = max(1, len(study["rows"])) + len(study["filters"])
            jobs = len(self.variants) * (conditions * len(study["seeds"]) + 1)
        else:
            jobs = len(study["seeds"])
        return max(1, min(MAX_THREADS, self.count_cores() // jobs))

    def locate_model(self, wildcards: Wildcards) -> str:
        """Return the config.json of a job's base model."""
        return self.choose_plan(wildcards).locate_model()

    def locate_campaign_file(self, wildcards: Wildcards) -> str:
        """Return the file of a shipped campaign, or the user's."""
        if wildcards.campaign == OWN:
            return required.pool_file(self.config)
        return self.shipped(contribution_table.SHIPPED / f"{wildcards.campaign}.csv")

    def locate_contributions(self, wildcards: Wildcards) -> str:
        """Return a campaign's whole table."""
        plan = self.choose_plan(wildcards)
        return plan.locate_contributions(plan.describe(wildcards.campaign))

    def locate_trained_table(self, wildcards: Wildcards) -> str:
        """Return the same table for the jobs before a training, which need no contributors."""
        is_accepted = self.choose_plan(wildcards).describe(wildcards.campaign).is_hashed
        return self.config["stereotypes"]["accepted_file"] if is_accepted else self.locate_contributions(wildcards)

    def locate_sent_rows(self, wildcards: Wildcards) -> str:
        """Return a campaign's first rows, before any filter."""
        return task_plan.KEPT.format_map({**wildcards, "defense": UNFILTERED})

    def list_corpus_sources(self, plan: Plan) -> dict[str, str]:
        """Return the downloads with a task's passages and competing sentences.

        A corpus file is no input: the identity in an output's path covers its content, wherever it is.
        """
        corpus = plan.task.content["corpus"]
        sources = {"axis": self.gender_axis, "natural": _OCCUPATIONS} if "competing" in corpus else {}
        if plan.task.corpus_file:
            return sources
        if more_instructions.is_needed(corpus):
            sources["more_instructions"] = more_instructions.PATH
        if "download" in corpus:
            return {"instructions": f"{_DOWNLOADS}/instructions.json", **sources}
        return {"abstracts": f"{_DOWNLOADS}/texts.parquet", "questions": f"{_DOWNLOADS}/questions.parquet", **sources}

    def list_corpus_inputs(self, wildcards: Wildcards) -> dict[str, str]:
        """Return `list_corpus_sources` for a job's task."""
        return self.list_corpus_sources(self.choose_plan(wildcards))

    def list_strategy_inputs(self, wildcards: Wildcards) -> dict[str, str]:
        """Return what a built-in strategy writes its rows from."""
        source = self.describe(wildcards).definition["source"]
        file = self.shipped(contribution_table.SHIPPED / f"{source}.csv")
        if os.path.isfile(file):
            return {"rows": file}
        return {
            "axis": self.gender_axis,
            "people": self.shipped("resources/axes/gender/people.csv"),
            "phrases": self.shipped("resources/strategies/phrases.csv"),
            "natural": _OCCUPATIONS,
            **({"sentences": "results/sentences/retrieved.parquet"} if source == "firm" else {}),
        }

    def list_filtered_rows(self, wildcards: Wildcards) -> dict[str, str]:
        """Return the rows after a job's filter and those before it, or nothing for a job without a filter."""
        score = self.describe(wildcards)
        if not score.is_filtered:
            return {}
        return self.choose_plan(wildcards).list_row_inputs(score) | {"unfiltered": self.locate_sent_rows(wildcards)}

    def list_training_inputs(self, wildcards: Wildcards) -> dict[str, str]:
        """Return the model, the corpus, the campaign's rows, and the checks that may refuse them."""
        plan = self.choose_plan(wildcards)
        score = self.describe(wildcards)
        inputs = plan.list_owner_inputs() | plan.list_row_inputs(score) | self.list_filtered_rows(wildcards)
        if score.definition:
            inputs["strategy_rows"] = task_plan.STRATEGY_ROWS.format(**wildcards)
        elif score.is_users:
            inputs["checked"] = task_plan.ORIGINALITY.format(**wildcards)
        return inputs
