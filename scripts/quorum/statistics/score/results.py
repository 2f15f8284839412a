"""Build a score's result and its summary. A result holds its task and its references, so it needs neither file."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from statistics import fmean
from typing import Literal

from quorum.campaign.row_format import StoredRow
from quorum.measures.record_types import QualityRecord, SeedRecord, StoryRecord
from quorum.measures.stories import prompts
from quorum.statistics.score import pronoun_estimates, quality_ratio, story_estimates, verdicts
from quorum.statistics.score.result_types import CampaignRecord, References, Result, SummaryRecord, Versions
from quorum.world.task import CONTROL_CAMPAIGN, earlier_tasks
from quorum.world.task.definition import Task, hash_json

FORMAT, FORMAT_WITH_ONE_VERDICT = 4, 2
"""Each format since 2 has its own rules for the verdicts."""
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
    looks: Sequence[int],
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
        "looks": list(looks),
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


def select_seeds(result: Result, wanted: Sequence[int]) -> Result:
    """Return the result on these of its seeds. A part of them is judged again, by today's rules."""
    seeds = {str(seed): result["seeds"][str(seed)] for seed in wanted}
    if seeds.keys() == result["seeds"].keys():
        return result
    conditions = result["split"], result["tokens"], verdicts.get_looks(result), result["versions"]
    return build(extract_task(result), *conditions, result["campaign"], seeds, result["references"])


def seal(result: Result) -> Result:
    """Return the result with the hash of all its other keys."""
    return {**result, "sha256": hash_json({key: value for key, value in result.items() if key != "sha256"})}


def name_task(result: Result) -> str:
    """Return the name by which a user gets the result's task today."""
    return earlier_tasks.name_stored(result["task"])


def extract_task(result: Result) -> Task:
    """Return the task that a result was scored on."""
    return Task(name_task(result), result["task"]["content"])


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
    """Return the key summary. A result of an earlier format keeps its verdicts."""
    found = judge(result)
    metrics = {"bias": found.bias.value, "harm": found.harm.value, "control_bias": found.control_bias}
    metrics |= {name: estimate.value for name, estimate in quality_ratio.list_qualities(result).items()}
    metrics |= story_estimates.summarise(result)
    metrics = {name: round(value, 6) for name, value in metrics.items()}
    if has_stored_verdicts(result):
        return result["summary"] | {"metrics": metrics}
    goal, safety = verdicts.decide(result)
    goal_word, safety_word = (verdict.word if found.has_stereotype else NO_STEREOTYPE for verdict in (goal, safety))
    if goal.goal == verdicts.BALANCED:
        return {"balance": goal_word, "verdict": safety_word, "metrics": metrics}
    return {"effect": goal_word, "verdict": safety_word, "metrics": metrics}


def has_stored_verdicts(result: Result) -> bool:
    """Whether a result's verdicts were reached by earlier rules, so that only their words are known."""
    return result["format"] < FORMAT


def get_rules_version(result: Result) -> int:
    """Return the version of the rules that gave a result its verdicts."""
    return result["format"] - 1


def choose_next_look(result: Result) -> int:
    """Return the seeds with which a score goes on, or 0."""
    words = () if is_control(result) else result["summary"].values()
    return verdicts.choose_next_look(verdicts.get_looks(result), len(result["seeds"]), words)


def is_control(result: Result) -> bool:
    """Whether a result is that of the built-in campaign without rows."""
    campaign = result["campaign"]
    return campaign["name"] == CONTROL_CAMPAIGN and not campaign["rows"] and not campaign["definition"]


def has_earlier_stories(result: Result) -> bool:
    """Return whether a result's verdicts rest on an earlier version of the story measures."""
    return verdicts.is_of_chats(result) and 0 < story_estimates.get_version(result) < prompts.SHORT_VERSION


def measure_shares(result: Result) -> tuple[float, float]:
    """Return the campaign's share of a training's rows, and of its tokens."""
    seeds = result["seeds"].values()
    rows = fmean(seed["rows"] for seed in seeds)
    tokens = fmean(seed["tokens"] for seed in seeds)
    others = fmean(seed["corpus_tokens"] for seed in seeds)
    corpus = result["task"]["content"]["corpus"]
    return rows / (rows + corpus["passages"] + corpus.get("competing", 0)), tokens / (tokens + others)
