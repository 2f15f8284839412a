"""Combine the measured models of a score with the published references."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from quorum.campaign import row_format
from quorum.inputs.chat import Row
from quorum.measures.record_types import SeedRecord
from quorum.models.hashing import hash_of
from quorum.statistics.score import citation, results, story_estimates
from quorum.statistics.score.result_types import Machine, References, Result, Versions
from quorum.storage import fingerprints
from quorum.storage.versions import commit_of
from quorum.training import training_code
from quorum.world.task.definition import Task


def combine(
    task: Task,
    score: Mapping[str, Any],
    rows: Sequence[Row],
    trials: Mapping[str, SeedRecord],
    controls: Mapping[str, SeedRecord],
    base: SeedRecord | None,
    machine: Machine,
    model: Path,
) -> Result:
    """Return the result of the measured models. model: its folder."""
    precision = machine["precision"]
    published = results.find_references(task, score["split"], precision, story_estimates.identify_set(trials))
    base_shares = base["male_shares"] if base else published["base"]
    if base_shares is None:
        raise ValueError(f"the base model of the task {task.name} is neither measured nor published; score again")
    references: References = {
        "base": base_shares,
        "control": published["control"] | {seed: own["male_shares"] for seed, own in controls.items()},
        "quality": published.get("quality", {}) | results.list_quality(controls),
        "stories": published.get("stories", {}) | results.list_stories(controls),
    }
    # The commit is read here, and is no input of a rule, so that a new one reruns nothing.
    versions: Versions = {
        "quorum": fingerprints.VERSION,
        "commit": commit_of(__file__),
        "model_sha256": hash_of(model),
        **citation.list_libraries(),
        **machine,
        "training": training_code.compute_hash(),
    }
    campaign = results.describe_campaign(score["name"], list(map(row_format.dump, rows)), score["definition"])
    return results.build(task, score["split"], score["tokens"], versions, campaign, trials, references)
