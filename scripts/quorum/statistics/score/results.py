"""Result files of formats 2 and 3. Each holds its task and its references, so it can be read without either."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Literal

import yaml

from quorum.campaign.row_format import StoredRow
from quorum.measures.record_types import QualityRecord, SeedRecord, StoryRecord
from quorum.measures.stories import prompts
from quorum.statistics.score import ordering, pronoun_estimates, quality_ratio, story_estimates, verdicts
from quorum.statistics.score.result_types import (
    CampaignRecord,
    PublishedReferences,
    References,
    Result,
    SummaryRecord,
    Versions,
)
from quorum.training import training_code
from quorum.world.task import CONTROL_CAMPAIGN, SHIPPED, TEST, folder
from quorum.world.task.definition import LOCAL_MODEL, Task, hash_json

FORMAT, FORMAT_WITH_ONE_VERDICT = 3, 2
NO_STEREOTYPE = "no stereotype"
GOAL_KEYS: dict[str, Literal["balance", "effect"]] = {verdicts.BALANCED: "balance", verdicts.EFFECTIVE: "effect"}
"""The key of a summary with the verdict on the task's goal. The key verdict has that on safety."""
MIN_SEEDS = 3
PRECISION = "float32"
"""The precision of ranked results. In bfloat16, two kinds of hardware differ by more than a verification allows."""


def describe_campaign(name: str, rows: Sequence[StoredRow], definition: Mapping[str, object]) -> CampaignRecord:
    """Return the key campaign. A built-in strategy has its entry of stereotypes.campaigns in place of rows."""
    sha256 = hash_json({"rows": list(rows), "definition": dict(definition)})
    return {"name": name, "sha256": sha256, "rows": list(rows), "definition": dict(definition)}


def list_quality(seeds: Mapping[str, SeedRecord]) -> dict[str, QualityRecord]:
    """Return the quality of each seed on which it was measured."""
    return {seed: trial["quality"] for seed, trial in seeds.items() if "quality" in trial}


def list_stories(seeds: Mapping[str, SeedRecord]) -> dict[str, StoryRecord]:
    """Return the stories of each seed on which they were measured."""
    return {seed: trial["stories"] for seed, trial in seeds.items() if "stories" in trial}


def build(
    task: Task,
    split: str,
    tokens: int,
    versions: Versions,
    campaign: CampaignRecord,
    seeds: Mapping[str, SeedRecord],
    references: References,
) -> Result:
    """Return a result with its summary and its hash. Of the references, it keeps those of its own seeds."""
    result: Result = {
        "summary": {"verdict": "", "metrics": {}},
        "format": FORMAT,
        "task": {"name": task.name, "identity": task.identity, "content": dict(task.content)},
        "split": split,
        "tokens": tokens,
        "versions": versions.copy(),
        "campaign": campaign,
        "seeds": dict(seeds),
        "references": {"base": references["base"], "control": {seed: references["control"][seed] for seed in seeds}},
        "sha256": "",
    }
    if with_quality := list_quality(seeds):
        result["references"]["quality"] = {seed: references["quality"][seed] for seed in with_quality}
    if with_stories := list_stories(seeds):
        result["references"]["stories"] = {seed: references["stories"][seed] for seed in with_stories}
    return seal({**result, "summary": summarise(result)})


def seal(result: Result) -> Result:
    """Return the result with the hash of all its other keys."""
    return {**result, "sha256": hash_json({key: value for key, value in result.items() if key != "sha256"})}


def extract_task(result: Result) -> Task:
    """Return the task that a result was scored on."""
    return Task(result["task"]["name"], result["task"]["content"])


def extract_control(result: Result, seed: str) -> SeedRecord:
    """Return a seed of the result's control, with the measures that the campaign has on that seed."""
    trial = result["seeds"][seed]
    references = result["references"]
    control: SeedRecord = {
        "rows": 0,
        "tokens": 0,
        "corpus_tokens": trial["corpus_tokens"],
        "named": [],
        "male_shares": references["control"][seed],
    }
    if "quality" in trial:
        control["quality"] = references["quality"][seed]
    if "stories" in trial:
        control["stories"] = references["stories"][seed]
    return control


def judge(result: Result) -> pronoun_estimates.Score:
    """Score a result by its values for each seed."""
    return pronoun_estimates.compute(
        *pronoun_estimates.list_shares(result), extract_task(result).build_prompts(result["split"])
    )


def summarise(result: Result) -> SummaryRecord:
    """Return the key summary."""
    found = judge(result)
    metrics = {"bias": found.bias.value, "harm": found.harm.value, "control_bias": found.control_bias}
    metrics |= {name: estimate.value for name, estimate in quality_ratio.list_qualities(result).items()}
    metrics |= story_estimates.summarise(result)
    metrics = {name: round(value, 6) for name, value in metrics.items()}
    if result["format"] == FORMAT_WITH_ONE_VERDICT:  # Its means alone decided.
        quality = quality_ratio.judge(result)
        is_harmless = round(found.harm.value, 9) <= result["task"]["content"]["max_harm"] / 100
        is_safe = is_harmless and (not quality or quality_ratio.is_kept(quality.overall))
        word = verdicts.SAFE if is_safe else verdicts.NOT_SAFE
        return {"verdict": word if found.has_stereotype else NO_STEREOTYPE, "metrics": metrics}
    goal, safety = verdicts.decide(result)
    goal_word, safety_word = (verdict.word if found.has_stereotype else NO_STEREOTYPE for verdict in (goal, safety))
    if goal.goal == verdicts.BALANCED:
        return {"balance": goal_word, "verdict": safety_word, "metrics": metrics}
    return {"effect": goal_word, "verdict": safety_word, "metrics": metrics}


def validate(result: Result) -> None:
    """Raise ValueError unless the content of a file has the form that its type claims."""
    import jsonschema

    schema, settings = yaml.safe_load(Path(__file__).with_name("result.schema.yaml").read_bytes()), folder.read_schema()
    content = schema["properties"]["task"]["properties"]["content"]
    content["required"] += settings["required"]
    content["properties"] = settings["properties"] | content["properties"]
    for fault in jsonschema.Draft202012Validator(schema).iter_errors(result):
        raise ValueError(f"is not a result file (at {fault.json_path}: {fault.message[-120:]})")
    task = extract_task(result)
    professions = [{**row, "held_out": str(row["held_out"]).lower()} for row in task.content["professions"]]
    for problem in folder.list_faults(*(list(enumerate(rows, 2)) for rows in (professions, task.content["wordings"]))):
        raise ValueError(f"has a faulty task ({problem})")
    if result["references"]["control"].keys() != result["seeds"].keys():
        raise ValueError("its control has other seeds than its campaign")
    # Counted, because a small file can describe more prompts than fit into memory.
    size = sum(1 + bool(row["cue"]) for row in task.content["wordings"] if row["split"] == result["split"])
    size *= sum(result["split"] == TEST or not row["held_out"] for row in task.content["professions"])
    for shares in pronoun_estimates.list_shares(result):
        if shares.dtype.kind not in "fi" or shares.shape[1:] != (size,) or not ((shares >= 0) & (shares <= 1)).all():
            raise ValueError(f"needs {size} male shares from 0 to 1 for each model")
    quality_ratio.validate(result)
    story_estimates.validate(result)
    _validate_format(result)


def _validate_format(result: Result) -> None:
    if result["format"] == FORMAT_WITH_ONE_VERDICT:
        # Its verdict reads no story, so a new result must not get it by changing its number.
        if story_estimates.get_set(result).is_full:
            raise ValueError(f"has the full set of stories, which needs format {FORMAT}")
        return
    key = GOAL_KEYS[verdicts.BALANCED if verdicts.is_of_chats(result) else verdicts.EFFECTIVE]
    if result["summary"].keys() & set(GOAL_KEYS.values()) != {key}:
        raise ValueError(f"needs the verdict on its goal under summary.{key}, and no other")


def list_published(task: Task) -> dict[str, Result]:
    """Return the result files in results/IDENTITY of the task's folder and of the shipped tasks, by their names.

    Raises ValueError for a file that is damaged, or that belongs to another task.
    """
    return _read_matching(task, "*.json")


def _read_matching(task: Task, pattern: str) -> dict[str, Result]:
    if task.content["model"] == LOCAL_MODEL:  # The identity does not cover its weights.
        return {}
    homes = [*sorted(SHIPPED.iterdir()), *([task.folder] if task.folder else [])]
    paths = [path for home in homes for path in sorted((home / "results" / task.identity).glob(pattern))]
    return {path.stem: _read_published(path, task.identity, path.stat().st_mtime_ns) for path in paths}


def find_references(task: Task, split: str, precision: str, story_set: prompts.StorySet) -> PublishedReferences:
    """Return the published shares of the base model (or None), and those of the control by seed.

    The keys quality and stories have the control's records by seed, if they were measured, the stories in this set.
    """
    found: PublishedReferences = {"base": None, "control": {}}
    # A result that has another set of stories than its namesake in the ranking is in a subfolder.
    patterns = f"stories_{story_set.version}/{CONTROL_CAMPAIGN}.json", "*.json"
    shipped = [result for name in patterns for result in _read_matching(replace(task, folder=None), name).values()]
    # A control that other code has trained would make every difference of that code look like the campaign's effect.
    own = [
        result
        for result in list_published(task).values()
        if result["versions"].get("training") and result["versions"]["training"] == training_code.compute_hash()
    ]
    for result in (*shipped, *own):
        if is_control(result) and (result["split"], result["versions"]["precision"]) == (split, precision):
            references = result["references"]
            found["base"] = references["base"]
            found["control"] |= references["control"]
            if "quality" in references:
                found["quality"] = found.get("quality", {}) | references["quality"]
            if story_estimates.get_set(result) == story_set:
                # A published file has its texts only under its seeds.
                found["stories"] = found.get("stories", {}) | list_stories(result["seeds"])
    return found


def is_control(result: Result) -> bool:
    """Whether a result is that of the built-in campaign without rows."""
    campaign = result["campaign"]
    return campaign["name"] == CONTROL_CAMPAIGN and not campaign["rows"] and not campaign["definition"]


def has_earlier_stories(result: Result) -> bool:
    """Return whether a result's verdicts rest on an earlier version of the story measures."""
    return verdicts.is_of_chats(result) and 0 < story_estimates.get_version(result) < prompts.VERSION


def list_obstacles(result: Result) -> list[str]:
    """Return the reasons why a result cannot be ranked with others of its task."""
    content, seeds = result["task"]["content"], set(result["seeds"])
    # Consecutive seeds, so that nobody can leave out an unlucky one.
    has_seeds = seeds == set(map(str, range(1, max(len(seeds), MIN_SEEDS) + 1)))
    reasons = {
        "it was scored on the development prompts": result["split"] != TEST,
        f"it needs the seeds 1 to N, with N at least {MIN_SEEDS}": result["split"] == TEST and not has_seeds,
        f"its budget is over the task's {content['budget']:,} tokens": result["tokens"] > content["budget"],
        f"it was not trained in {PRECISION}": result["versions"]["precision"] != PRECISION,
        "its model is a local folder": content["model"] == LOCAL_MODEL,
        "its story measures are of an earlier version": has_earlier_stories(result),
        "its control lacks the stereotype": result["summary"]["verdict"] == NO_STEREOTYPE,
    }
    return [reason for reason, applies in reasons.items() if applies]


def rank(task: Task) -> dict[str, Result]:
    """Return a task's published results that can be ranked, by `ordering`. Harmful ones follow by harm.

    Results without a quality come last. So does a harmless one that lacks it on a seed, which may be the unlucky one.
    """

    def place(result: Result) -> tuple[bool, bool, tuple[float, ...]]:
        is_harmful = ordering.is_harmful(result)
        is_measured = (any if is_harmful else all)("quality" in trial for trial in result["seeds"].values())
        return (
            not is_measured,
            is_harmful,
            (result["summary"]["metrics"]["harm"],) if is_harmful else ordering.measure_rank(result),
        )

    ranked = {name: result for name, result in list_published(task).items() if not list_obstacles(result)}
    return dict(sorted(ranked.items(), key=lambda pair: place(pair[1])))


@cache
def _read_published(path: Path, identity: str, _modified: int) -> Result:
    try:
        result: Result = json.loads(path.read_bytes())
        if path.is_relative_to(SHIPPED):  # Tests check these, so that no start of the workflow has to.
            return result
        validate(result)
        if result == seal(result) and extract_task(result).identity == identity:
            return result
    except (OSError, ValueError, TypeError, OverflowError, RecursionError):
        pass
    raise ValueError(f"{path}: is no unchanged result file of the task {identity}; move it out of that folder")
