"""Training, saving and loading by either `fine_tune.method`: a LoRA adapter, or full fine-tuning."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from quorum.models import local
from quorum.training.fine_tune import FULL, Schedule, fine_tune, save_adapter
from quorum.training.full_fine_tune import WEIGHTS, full_fine_tune, load_weights, save_weights
from quorum.training.hidden_states import HiddenStates

if TYPE_CHECKING:
    from peft import PeftModel


def train(
    model: local.LocalModel, stream: HiddenStates, schedule: Schedule, seed: int
) -> tuple[PeftModel | None, pd.DataFrame]:
    """Trains the model in place; returns PEFT's wrapper (None without an adapter) and a frame of table `learning`."""
    if schedule.method == FULL:
        return None, full_fine_tune(model, stream, schedule, seed)
    return fine_tune(model, stream, schedule, seed)


@contextmanager
def temporarily_trained(
    model: local.LocalModel, stream: HiddenStates, schedule: Schedule, seed: int, batches: Sequence[np.ndarray]
) -> Iterator[None]:
    """Within the context the model is trained on these batches; afterwards it has its former weights again."""
    if schedule.method == FULL:
        before = [parameter.to("cpu", copy=True) for parameter in model.network.parameters()]
        full_fine_tune(model, stream, schedule, seed, batches)
        yield
        for parameter, saved in zip(model.network.parameters(), before, strict=True):
            parameter.copy_(saved)
    else:
        wrapped, _ = fine_tune(model, stream, schedule, seed, batches)
        yield
        wrapped.unload()


def save(model: local.LocalModel, adapter: PeftModel | None, folder: Path, base: str, revision: str = "") -> None:
    """Writes what `train` changed into the folder. base, revision: the base model's name, and its commit on the hub."""
    if adapter is None:
        save_weights(model.network, folder)
    else:
        save_adapter(adapter, folder, base, revision)


def is_full(weights: str | Path) -> bool:
    """Whether a training's weights file holds a whole model and not an adapter."""
    return Path(weights).name == WEIGHTS


def load(config: str | Path, precision: str | Path, threads: int, weights: str | Path) -> local.LocalModel:
    """The trained model whose weights file `save` wrote; the other arguments are those of `local.of_run`."""
    if not is_full(weights):
        return local.of_run(config, precision, threads, Path(weights).parent)
    model = local.of_run(config, precision, threads)
    load_weights(model.network, Path(weights))
    return model
