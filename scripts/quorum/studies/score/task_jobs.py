"""Build a task's result from the files of its finished jobs."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from quorum.benchmark import _rows
from quorum.benchmark.task import results
from quorum.benchmark.task.definition import Task
from quorum.models.local import chosen_machine
from quorum.storage import fingerprints, tables
from quorum.studies.score._training_inputs import Files, order_rows, read_competing, read_passages, read_rows

__all__ = ["Files", "build_result", "order_rows", "read_competing", "read_passages", "read_rows"]


def build_result(task: Task, files: Files, score: Mapping[str, Any], precision: str) -> results.Result:
    """Return the result of the trainings that `Plan.list_trials` names, with the published references for the rest."""
    trials, controls, base = (
        {Path(path).stem.removeprefix("seed"): json.loads(Path(path).read_bytes()) for path in files[name]}
        for name in ("trials", "controls", "base")
    )
    device = chosen_machine(tables.read_table(files["precision"]))["device"]
    rows = [] if score["definition"] else read_rows(files)
    return _combine(task, score, rows, trials, controls, base.get("0"), {"precision": precision, "device": device})


def _combine(
    task: Task,
    score: Mapping[str, Any],
    rows: Sequence[_rows.Row],
    trials: Mapping[str, results.Result],
    controls: Mapping[str, results.Result],
    base: results.Result | None,
    machine: Mapping[str, str],
) -> results.Result:
    """Return the result of the measured models. machine: the precision and the device."""
    precision = machine["precision"]
    published = results.find_references(task, score["split"], precision)
    references = {
        "base": base["male_shares"] if base else published["base"],
        "control": published["control"] | {seed: own["male_shares"] for seed, own in controls.items()},
    }
    for key in ("quality", "stories"):
        references[key] = published.get(key, {}) | {seed: own[key] for seed, own in controls.items() if key in own}
    versions = {"quorum": fingerprints.VERSION, **fingerprints.versions(["torch", "transformers", "peft"]), **machine}
    campaign = results.describe_campaign(score["name"], list(map(_rows.dump, rows)), score["definition"])
    return results.build(task, score["split"], score["tokens"], versions, campaign, trials, references)
