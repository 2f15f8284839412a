"""Build a task's result from the files of its finished jobs."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from quorum.measures import measurements
from quorum.models.local import chosen_machine, chosen_products
from quorum.statistics.score import combining
from quorum.statistics.score.result_types import Machine, Result
from quorum.storage import tables
from quorum.training.training_inputs import Files, read_rows
from quorum.world.task.definition import Task

__all__ = ["Files", "build_result", "read_rows"]


def build_result(task: Task, files: Files, score: Mapping[str, Any], precision: str) -> Result:
    """Return the result of the trainings that `Plan.list_trials` names, with the published references for the rest."""
    trials, controls, base = (
        {Path(path).stem.removeprefix("seed"): measurements.read(path) for path in files[name]}
        for name in ("trials", "controls", "base")
    )
    table = tables.read_table(files["precision"])
    machine: Machine = {
        "precision": precision,
        "device": chosen_machine(table)["device"],
        "products": chosen_products(table),
    }
    rows = [] if score["definition"] else read_rows(files)
    model = Path(files["base_model"]).parent
    return combining.combine(task, score, rows, trials, controls, next(iter(base.values()), None), machine, model)
