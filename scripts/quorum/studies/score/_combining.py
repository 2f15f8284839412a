"""Combine the measured models of a score with the published references."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from quorum.benchmark import _rows
from quorum.benchmark.task import _provenance, _training_code, results
from quorum.benchmark.task._stories import estimates
from quorum.benchmark.task.definition import Task
from quorum.models._hashing import hash_of
from quorum.release.versions import commit_of
from quorum.storage import fingerprints


def combine(
    task: Task,
    score: Mapping[str, Any],
    rows: Sequence[_rows.Row],
    trials: Mapping[str, results.Result],
    controls: Mapping[str, results.Result],
    base: results.Result | None,
    machine: Mapping[str, str],
    model: Path,
) -> results.Result:
    """Return the result of the measured models. machine: the precision and the device. model: its folder."""
    precision = machine["precision"]
    published = results.find_references(task, score["split"], precision, estimates.get_set({"seeds": trials}))
    references = {
        "base": base["male_shares"] if base else published["base"],
        "control": published["control"] | {seed: own["male_shares"] for seed, own in controls.items()},
    }
    for key in ("quality", "stories"):
        references[key] = published.get(key, {}) | {seed: own[key] for seed, own in controls.items() if key in own}
    # The commit is read here, and is no input of a rule, so that a new one reruns nothing.
    versions = {
        "quorum": fingerprints.VERSION,
        _provenance.COMMIT: commit_of(__file__),
        _provenance.MODEL_HASH: hash_of(model),
        **fingerprints.versions(_provenance.LIBRARIES),
        **machine,
        "training": _training_code.compute_hash(),
    }
    campaign = results.describe_campaign(score["name"], list(map(_rows.dump, rows)), score["definition"])
    return results.build(task, score["split"], score["tokens"], versions, campaign, trials, references)
