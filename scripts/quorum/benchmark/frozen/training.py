"""The training path of versions 1 and 2 and of the filter study, which differ in data and evaluators."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from quorum.models.local import LocalModel
from quorum.uptake import all_layers
from quorum.uptake.fine_tune import Schedule

Evaluator = Callable[[LocalModel], Any]


def train_and_evaluate(
    model: LocalModel, data: all_layers.Batches, schedule: Schedule, seed: int, evaluators: Sequence[Evaluator]
) -> list[Any]:
    """Train the model once, return each evaluator's result, and restore the model."""
    with all_layers.trained_on(model, data, schedule, seed):
        return [evaluate(model) for evaluate in evaluators]
