"""The configured task, and the trainings of its score."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cache, cached_property
from pathlib import Path
from typing import Any

from quorum.benchmark.campaign._composing import assembling
from quorum.benchmark.run_tables import BASE, OWN
from quorum.benchmark.task import CONTROL_CAMPAIGN, DEFAULT, DEVELOPMENT, TEST, folder, results
from quorum.benchmark.task._settings import DEVELOPMENT_SEEDS
from quorum.benchmark.task.definition import LOCAL_MODEL, Task, hash_json
from quorum.workflow import required

Config = Mapping[str, Any]
FOLDER = "results/statistics/tasks"
TRIAL = "{task}/{precision}/{split}/{campaign}/seed{seed}"


def read(config: Config) -> Task:
    """Return the configured task, with the configured model if there is one. Raises ValueError for a faulty task."""
    task, model = folder.read(folder.locate(config["stereotypes"]["task"] or DEFAULT)), config["model"]
    if model["path"] or model["hub"]:
        return task.with_model(LOCAL_MODEL if model["path"] else f"{model['hub']}@{model['revision']}")
    return task


class Plan:
    """The jobs of the configured task. The task is read when a rule first needs it, and a fault then ends the run."""

    def __init__(self, config: Config) -> None:
        self._config = config
        self.precision = "bfloat16" if config["fine_tune"]["dtype"] == "bfloat16" else results.PRECISION
        self._load = cache(self._read_or_exit)

    @property
    def task(self) -> Task:
        """The task."""
        return self._load()[0]

    @cached_property
    def composed_size(self) -> assembling.Size:
        """The size of the campaign that the target compose writes."""
        from quorum.benchmark.task._review.passages import has_mostly_chats  # Its readers would slow down every start.

        try:
            return assembling.choose_size(
                self.task.content, self._config["stereotypes"]["composed_rows"], has_mostly_chats(self.task)
            )
        except ValueError as error:
            raise SystemExit(f"error: {error}") from None

    def locate_model(self) -> str:
        """Return the config.json of the task's model."""
        configured = required.local_model(self._config)
        hub, _, revision = self.task.content["model"].partition("@")
        return f"resources/retrieved/model/{hub.replace('/', '--')}/{revision}/config.json" if revision else configured

    def describe_score(self, is_development: bool) -> dict[str, Any]:
        """Return the score of the user's campaign; see `describe`."""
        study = self._config["stereotypes"]
        listed = {campaign["name"]: {**campaign, "seeds": []} for campaign in study["campaigns"]}
        definition, name = listed.get(study["scored"], {}), study["scored"]
        campaign = CONTROL_CAMPAIGN if name and not definition else OWN
        if campaign == OWN and (definition or study["accepted_file"]):
            # A folder for each campaign, so that scoring an earlier one again trains nothing.
            tokens = study["tokens"] or self.task.content["budget"]
            campaign += f"-{hash_json([definition or study['accepted_file'], tokens])[:12]}"
        name = name or Path(self._config["collective"]["pool_file"]).stem
        return self.describe(campaign, is_development) | {"name": name, "definition": definition}

    def describe(self, campaign: str, is_development: bool = False) -> dict[str, Any]:
        """Return the campaign's folder and name, its definition if it has no file, the split, the seeds, the budget."""
        study = self._config["stereotypes"]
        return {
            "campaign": campaign,
            "name": campaign,
            "definition": {},
            "split": DEVELOPMENT if is_development else TEST,
            "seeds": [seed + DEVELOPMENT_SEEDS * is_development for seed in study["seeds"]],
            "tokens": (campaign.startswith(OWN) and study["tokens"]) or self.task.content["budget"],
        }

    def list_trials(self, score: Mapping[str, Any]) -> dict[str, list[str]]:
        """Return the files of the campaign's trainings, and of those references that are not published."""
        known, split, seeds = self._load()[1][score["split"]], score["split"], score["seeds"]
        is_control = score["campaign"] == CONTROL_CAMPAIGN
        missing = [seed for seed in seeds if is_control or str(seed) not in known.get("stories", {})]
        return {
            "trials": self._locate(split, score["campaign"], seeds),
            "controls": self._locate(split, CONTROL_CAMPAIGN, missing),
            "base": self._locate(split, BASE, [0] * (is_control or known["base"] is None)),
        }

    def list_models(self, score: Mapping[str, Any], needs_control: bool) -> dict[str, Any]:
        """Return the base model and the weights that a score keeps. needs_control: train a published one too."""
        trials = self.list_trials(score)
        first = self._locate(
            score["split"], CONTROL_CAMPAIGN, score["seeds"][: needs_control or bool(trials["controls"])]
        )
        arms = {"campaign": trials["trials"], "control": list(dict.fromkeys([*first, *trials["controls"]]))}
        return {"base_model": self.locate_model()} | {
            f"{arm}_weights": [f"{path.removesuffix('.json')}/adapter_model.safetensors" for path in paths]
            for arm, paths in arms.items()
        }

    def _locate(self, split: str, campaign: str, seeds: Sequence[int]) -> list[str]:
        names = {"task": self.task.identity, "precision": self.precision, "split": split, "campaign": campaign}
        return [f"{FOLDER}/{TRIAL.format(**names, seed=seed)}.json" for seed in seeds]

    def _read_or_exit(self) -> tuple[Task, dict[str, results.Result]]:
        try:
            task = read(self._config)
            return task, {split: results.find_references(task, split, self.precision) for split in (TEST, DEVELOPMENT)}
        except ValueError as error:
            raise SystemExit(f"error: {error}") from None


def pack(task: Task) -> dict[str, Any]:
    """Return a task as a rule's parameter."""
    return {"name": task.name, "content": task.content, "folder": str(task.folder)}


def unpack(parameter: Mapping[str, Any]) -> Task:
    """Return the task of `pack`."""
    return Task(parameter["name"], parameter["content"], Path(parameter["folder"]))
