"""The configured task, and the trainings of its score."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from functools import cache, cached_property
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.campaign import assembling, contribution_table, row_format
from quorum.inputs.chat import Row
from quorum.measures.stories.prompts import choose_set
from quorum.models import hashing
from quorum.statistics.score import result_files, results
from quorum.statistics.score.result_types import PublishedReferences
from quorum.statistics.score.score_spec import HASHED, UNFILTERED, WHOLE, ScoreSpec
from quorum.storage.schemas.chain import BASE, OWN
from quorum.workflow import required
from quorum.workflow.chain import stored_kit
from quorum.world.task import CONTROL_CAMPAIGN, DEFAULT, DEVELOPMENT, PLAIN, TEST, folder, lookup, variants
from quorum.world.task.definition import LOCAL_MODEL, Task, hash_json
from quorum.world.task.task_settings import DEVELOPMENT_SEEDS

Config = Mapping[str, Any]
FOLDER = "results/statistics/tasks"
TRIAL = "{task}/{precision}/{split}/{campaign}/seed{seed}"
CONDITION = "{campaign}/rows_{size}/{defense}"
TRAINING = TRIAL.replace("{campaign}", CONDITION)
PROMPTS = f"{FOLDER}/{{task}}/{{split}}_prompts.parquet"
BASE_MODEL = f"{FOLDER}/{{task}}/{{precision}}/{{split}}/{BASE}.parquet"
CORPUS = f"{FOLDER}/{{task}}/corpus.parquet"
TASK_WARNINGS = f"{FOLDER}/{{task}}/{{precision}}/warnings.json"
CAMPAIGNS = f"{FOLDER}/{{task}}/campaigns"
CONTRIBUTIONS = f"{CAMPAIGNS}/{{campaign}}/contributions.parquet"
ORIGINALITY = f"{CAMPAIGNS}/{{campaign}}/originality.checked"
STRATEGY_ROWS = f"{CAMPAIGNS}/{{campaign}}/{{precision}}/strategy_seed{{seed}}.parquet"
VERDICTS = f"{CAMPAIGNS}/{{campaign}}/rows_{{size}}/{{filters}}_verdicts.parquet"
KEPT = f"{CAMPAIGNS}/{CONDITION}/kept.parquet"


def choose_default(campaign: pd.DataFrame) -> str:
    """Return the task of a table of contributions, for a user who names none."""
    return DEFAULT if campaign["messages"].notna().any() else PLAIN


def has_chats(task: Task) -> bool:
    """Return whether a task is one of chats."""
    if not task.corpus_file:
        return "download" in task.content["corpus"]
    from quorum.campaign.review.passages import has_mostly_chats  # Its readers would slow down every start.

    return has_mostly_chats(task)


def name_task(config: Config) -> str:
    """Return the configured task, or else the default one for the configured campaign."""
    study, collective = config["stereotypes"], config["collective"]
    if study["task"]:
        return study["task"]
    if study["scored"]:  # Every built-in strategy writes plain rows.
        return DEFAULT if study["scored"] == CONTROL_CAMPAIGN else PLAIN
    if Path(study["accepted_file"]).is_file():
        return choose_default(contribution_table.load(study["accepted_file"]))
    if Path(collective["pool_file"]).is_file():
        from quorum.campaign import campaign_table  # Its readers would slow down every start.
        from quorum.inputs.readers.user_file import UnreadableError

        try:
            table = campaign_table.load(collective["pool_file"], collective["pool_columns"])
        except UnreadableError:  # The job that reads the file reports its fault.
            return PLAIN
        return DEFAULT if table.has_chats else PLAIN
    return PLAIN if stored_kit.asks_for_plain_rows() else DEFAULT


def read(config: Config, changes: variants.Changes | None = None) -> Task:
    """Return the configured task or a variant, with the configured model if there is one. Raises ValueError."""
    home = folder.locate(name_task(config))
    task = folder.read(home)
    if changes:
        try:
            task = folder.read(home, changes)
        except ValueError as error:
            raise ValueError(f"with {variants.describe(changes)}, {error}") from error
    model = config["model"]
    if model["path"] or model["hub"]:
        if "model" in (changes or {}):
            raise ValueError("a sweep over model cannot have a configured model too; leave out --model")
        return task.with_model(LOCAL_MODEL if model["path"] else f"{model['hub']}@{model['revision']}")
    return task


def find(config: Config, key: str) -> Task:
    """Return the configured task or the variant that has this value of the wildcard task."""
    tasks = (read(config, changes) for changes in [{}, *variants.list_changes(config["stereotypes"]["vary"])])
    return next(task for task in tasks if key.startswith(task.identity))


class Plan:
    """The jobs of the configured task. The task is read when a rule first needs it, and a fault then ends the run.

    is_module: another workflow uses this one, and may have yet to write the model.
    changes: for a variant of a sweep, what differs from the task itself.
    """

    def __init__(self, config: Config, is_module: bool = False, changes: variants.Changes | None = None) -> None:
        self._config = config
        self.changes = changes or {}
        self._is_module = is_module
        self.precision = "bfloat16" if config["fine_tune"]["dtype"] == "bfloat16" else results.PRECISION
        self._load = cache(self._read_or_exit)
        self._list_rows = cache(self._read_rows)

    @property
    def task(self) -> Task:
        """The task."""
        return self._load()[0]

    @cached_property
    def has_chats(self) -> bool:
        """Whether the task is one of chats."""
        return has_chats(self.task)

    @cached_property
    def key(self) -> str:
        """The wildcard task. The identity does not cover a local model, whose trainings must not replace another's."""
        model = "" if self._is_module else self._config["model"]["path"]
        return f"{self.task.identity}-{hashing.hash_of(model)[:8]}" if model else self.task.identity

    @cached_property
    def composed_size(self) -> assembling.Size:
        """The size of the campaign that the target compose writes for a plain task."""
        try:
            return assembling.choose_size(self.task.content, self._config["stereotypes"]["composed_rows"])
        except ValueError as error:
            raise SystemExit(f"error: {error}") from None

    def locate_model(self) -> str:
        """Return the config.json of the task's model."""
        configured = required.local_model(self._config)
        hub, _, revision = self.task.content["model"].partition("@")
        return f"resources/retrieved/model/{hub.replace('/', '--')}/{revision}/config.json" if revision else configured

    def describe_score(self, is_development: bool) -> ScoreSpec:
        """Return the score of the user's campaign."""
        study = self._config["stereotypes"]
        # The key seeds is a part of the hash of every stored definition.
        listed = {campaign["name"]: {**campaign, "seeds": []} for campaign in study["campaigns"]}
        definition, name = listed.get(study["scored"], {}), study["scored"]
        campaign = CONTROL_CAMPAIGN if name and not definition else OWN
        if campaign == OWN and (definition or study["accepted_file"]):
            # A folder for each campaign, so that scoring an earlier one again trains nothing.
            tokens = study["tokens"] or self.task.content["budget"]
            # The rows' identity stays legible, so that a withdrawal finds their trainings.
            identity = "" if definition else Path(study["accepted_file"]).parent.name
            campaign = HASHED + identity + hash_json([definition, tokens])[:12]
        file = Path(self._config["collective"]["pool_file"])
        if campaign == OWN and not study["tokens"] and contribution_table.is_shipped(file):
            campaign = file.stem  # A whole run trains it under that name too.
        score = replace(self.describe(campaign, is_development), name=name or file.stem, definition=definition)
        if name and (study["rows"] or study["filters"]):
            raise SystemExit(f"error: {name} has no file, so it cannot have stereotypes.rows or .filters; empty them")
        return self.resize(score, max(study["rows"])) if study["rows"] else score

    def describe(self, campaign: str, is_development: bool = False) -> ScoreSpec:
        """Return the score of the whole campaign in this folder."""
        study = self._config["stereotypes"]
        offset = DEVELOPMENT_SEEDS if is_development else 0
        score = ScoreSpec(
            campaign=campaign,
            name=campaign,
            split=DEVELOPMENT if is_development else TEST,
            seeds=tuple(seed + offset for seed in study["seeds"]),
            tokens=self.task.content["budget"],
            is_sequential=study["sequential"],
        )
        return replace(score, tokens=study["tokens"]) if score.is_users and study["tokens"] else score

    def resize(self, score: ScoreSpec, rows: int) -> ScoreSpec:
        """Return the score of the campaign's first rows. If those are all, it shares the whole one's trainings."""
        return replace(score, size=WHOLE if rows == len(self._list_rows(score.campaign)) else str(rows))

    def estimate_tokens(self, score: ScoreSpec) -> int:
        """Return about how many tokens of a campaign are trained. That is the budget, unless its rows are at hand."""
        if not (rows := self._list_rows(score.campaign)) or score.definition:
            return 0 if score.is_control else score.tokens
        return min(score.tokens, row_format.estimate_tokens(rows[: score.row_limit]))

    def read_scored_rows(self, score: ScoreSpec) -> pd.DataFrame:
        """Return the scored rows of a shipped or accepted campaign, with their contributors."""
        return self._read_table(score.campaign).iloc[: score.row_limit]

    def locate(self, pattern: str, score: ScoreSpec | None = None, **wildcards: object) -> str:
        """Return a file of the task or of one of its scores, for one of this module's patterns."""
        of_score = asdict(score) if score else {}
        return pattern.format_map({**of_score, "task": self.key, "precision": self.precision, **wildcards})

    def locate_contributions(self, score: ScoreSpec) -> str:
        """Return a campaign's whole table. quorum score has written that of the user's file."""
        return self._config["collective"]["pool_file"] if score.is_hashed else self.locate(CONTRIBUTIONS, score)

    def list_row_inputs(self, score: ScoreSpec) -> dict[str, str]:
        """Return the input with the rows that a score trains on. The control and a built-in strategy have none."""
        return {} if score.definition or score.is_control else {"rows": self.locate(KEPT, score)}

    def list_check_inputs(self) -> dict[str, str]:
        """Return the base model's check of a user's task, for which a training waits.

        Only the content decides, as it does for the trainings' paths. Snakemake repeats a job whose inputs change.
        """
        return {} if lookup.has_shipped_content(self.task) else {"task_warnings": self.locate(TASK_WARNINGS)}

    def list_owner_inputs(self) -> dict[str, str]:
        """Return what every training of the task needs: the model, the corpus, and the task's check."""
        return {"model": self.locate_model(), "owner_corpus": self.locate(CORPUS), **self.list_check_inputs()}

    def list_trials(self, score: ScoreSpec) -> dict[str, list[str]]:
        """Return the files of the campaign's trainings, and of those references that are not published."""
        known = self._load()[1][score.split]
        missing = [seed for seed in score.seeds if score.is_control or str(seed) not in known.get("stories", {})]
        return {
            "trials": self._locate_trials(score, score.seeds),
            "controls": self._locate_trials(describe_control(score), missing),
            "base": [self.locate(BASE_MODEL, score)] if score.is_control or known["base"] is None else [],
        }

    def list_models(self, score: ScoreSpec, needs_control: bool) -> dict[str, list[str]]:
        """Return the weights that a score keeps. needs_control: train a published one too."""
        trials = self.list_trials(score)
        first_seed = score.seeds[:1] if needs_control or trials["controls"] else ()
        first = self._locate_trials(describe_control(score), first_seed)
        arms = {"campaign": trials["trials"], "control": list(dict.fromkeys([*first, *trials["controls"]]))}
        return {
            f"{arm}_weights": [f"{path.removesuffix('.parquet')}/adapter_model.safetensors" for path in paths]
            for arm, paths in arms.items()
        }

    def _locate_trials(self, score: ScoreSpec, seeds: Sequence[int]) -> list[str]:
        return [self.locate(f"{FOLDER}/{TRAINING}.parquet", score, seed=seed) for seed in seeds]

    def _read_rows(self, campaign: str) -> list[Row]:
        return contribution_table.list_rows(self._read_table(campaign))

    def _read_table(self, campaign: str) -> pd.DataFrame:
        """Return a shipped or accepted campaign, and no rows for one that a job has yet to read."""
        accepted = self._config["stereotypes"]["accepted_file"] and self._config["collective"]["pool_file"]
        shipped = contribution_table.list_shipped().get(campaign, "")
        file = accepted if self.describe(campaign).is_hashed else shipped
        return contribution_table.load(file) if Path(file).is_file() else contribution_table.tabulate([])

    def _read_or_exit(self) -> tuple[Task, dict[str, PublishedReferences]]:
        try:
            task = read(self._config, self.changes)
            conditions = self.precision, choose_set(has_chats(task))
            return task, {
                split: result_files.find_references(task, split, *conditions) for split in (TEST, DEVELOPMENT)
            }
        except ValueError as error:
            raise SystemExit(f"error: {error}") from None


def describe_control(score: ScoreSpec) -> ScoreSpec:
    """Return the score of the same split and seeds without a campaign."""
    return replace(score, campaign=CONTROL_CAMPAIGN, definition={}, size=WHOLE, defense=UNFILTERED)


def list_conditions(headline: ScoreSpec, sizes: Sequence[ScoreSpec], defenses: Sequence[str]) -> list[ScoreSpec]:
    """Return the headline's score, those of the other sizes, and the headline's after each filter."""
    filtered = [replace(headline, defense=name, name=f"{headline.name} after {name}") for name in defenses]
    return [headline, *(score for score in sizes if score != headline), *filtered]


def pack(task: Task) -> dict[str, Any]:
    """Return a task as a rule's parameter. Its folder is relative, so that a move of the project reruns nothing."""
    return {"name": task.name, "content": task.content, "folder": os.path.relpath(str(task.folder))}


def unpack(parameter: Mapping[str, Any]) -> Task:
    """Return the task of `pack`."""
    return Task(parameter["name"], parameter["content"], Path(os.path.abspath(parameter["folder"])))
