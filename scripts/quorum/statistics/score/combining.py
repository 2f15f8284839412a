"""Combine the measured models of a score with the published references."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from quorum.campaign import row_format
from quorum.inputs.chat import Row
from quorum.models.hashing import hash_of
from quorum.statistics.score import citation, results, story_estimates
from quorum.storage import fingerprints
from quorum.storage.versions import commit_of
from quorum.training import training_code
from quorum.world.task.definition import Task


def combine(
    task: Task,
    score: Mapping[str, Any],
    rows: Sequence[Row],
    trials: Mapping[str, results.Result],
    controls: Mapping[str, results.Result],
    base: results.Result | None,
    machine: Mapping[str, str],
    model: Path,
) -> results.Result:
    """Return the result of the measured models. machine: the precision and the device. model: its folder."""
    precision = machine["precision"]
    published = results.find_references(task, score["split"], precision, story_estimates.get_set({"seeds": trials}))
    references = {
        "base": base["male_shares"] if base else published["base"],
        "control": published["control"] | {seed: own["male_shares"] for seed, own in controls.items()},
    }
    for key in ("quality", "stories"):
        references[key] = published.get(key, {}) | {seed: own[key] for seed, own in controls.items() if key in own}
    # The commit is read here, and is no input of a rule, so that a new one reruns nothing.
    versions = {
        "quorum": fingerprints.VERSION,
        citation.COMMIT: commit_of(__file__),
        citation.MODEL_HASH: hash_of(model),
        **fingerprints.versions(citation.LIBRARIES),
        **machine,
        "training": training_code.compute_hash(),
    }
    campaign = results.describe_campaign(score["name"], list(map(row_format.dump, rows)), score["definition"])
    return results.build(task, score["split"], score["tokens"], versions, campaign, trials, references)
