"""Build a task's result from the files of its finished jobs."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from quorum.benchmark.task import _measurements, results
from quorum.benchmark.task.definition import Task
from quorum.models.local import chosen_machine, chosen_products
from quorum.storage import tables
from quorum.studies.score import _combining
from quorum.studies.score._training_inputs import Files, read_competing, read_passages, read_rows

__all__ = ["Files", "build_result", "read_competing", "read_passages", "read_rows"]


def build_result(task: Task, files: Files, score: Mapping[str, Any], precision: str) -> results.Result:
    """Return the result of the trainings that `Plan.list_trials` names, with the published references for the rest."""
    trials, controls, base = (
        {Path(path).stem.removeprefix("seed"): _measurements.read(path) for path in files[name]}
        for name in ("trials", "controls", "base")
    )
    table = tables.read_table(files["precision"])
    machine = {"precision": precision, "device": chosen_machine(table)["device"], "products": chosen_products(table)}
    rows = [] if score["definition"] else read_rows(files)
    model = Path(files["base_model"]).parent
    return _combining.combine(task, score, rows, trials, controls, next(iter(base.values()), None), machine, model)
