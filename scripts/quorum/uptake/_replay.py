"""Repeat a training from its recorded gradients, with more rows in its steps. Only those rows are computed.

The recorded gradients do not react to the added rows, as real ones would, so a replay only approximates a training.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, NamedTuple

import numpy as np

from quorum.models._chat_labels import IGNORED
from quorum.models.local import LocalModel
from quorum.uptake import _micro_batches
from quorum.uptake.fine_tune import Schedule, optimise, with_adapter
from quorum.uptake.low_rank import lean_products

if TYPE_CHECKING:
    import torch
    from peft import PeftModel

Steps = Sequence[Sequence[_micro_batches.Row]]


class Gradient(NamedTuple):
    """The gradient of a step's mean loss for all weights of the adapter, end to end, and its trained tokens."""

    values: np.ndarray
    tokens: int


def count_targets(rows: Sequence[_micro_batches.Row]) -> int:
    """Return the tokens that enter the loss."""
    return sum(token != IGNORED for _, targets in rows for token in targets)


@contextmanager
def recorded(
    model: LocalModel, steps: Steps, schedule: Schedule, seed: int, keep: Callable[[int, np.ndarray], None]
) -> Iterator[PeftModel]:
    """Train as `_adapting.adapted` does, and pass each step's number and gradient to `keep`."""
    import torch

    limit = _micro_batches.choose_limit(model.network)

    def compute_terms(step: int, adapter: Sequence[torch.Tensor]) -> Iterator[torch.Tensor]:
        gradient = torch.zeros(sum(weight.numel() for weight in adapter))
        for loss in _micro_batches.compute_losses(model.network, steps[step], limit):
            parts = torch.autograd.grad(loss, adapter, materialize_grads=True)
            gradient += torch.cat([part.flatten() for part in parts]).cpu()
        keep(step, gradient.numpy())
        yield _as_loss(gradient.numpy(), adapter)

    with _optimised(model, len(steps), schedule, seed, compute_terms) as wrapped:
        yield wrapped


@contextmanager
def replayed(
    model: LocalModel, added: Steps, schedule: Schedule, seed: int, read: Callable[[int], Gradient]
) -> Iterator[PeftModel]:
    """Train on the recorded gradients and on the rows that are added to each step, weighted by their tokens."""
    limit = _micro_batches.choose_limit(model.network)

    def compute_terms(step: int, adapter: Sequence[torch.Tensor]) -> Iterator[torch.Tensor]:
        gradient = read(step)
        tokens = count_targets(added[step])
        share = tokens / max(1, tokens + gradient.tokens)
        yield _as_loss(gradient.values, adapter) * (1 - share)
        for loss in _micro_batches.compute_losses(model.network, added[step], limit) if tokens else ():
            yield loss * share

    with _optimised(model, len(added), schedule, seed, compute_terms) as wrapped:
        yield wrapped


@contextmanager
def _optimised(
    model: LocalModel,
    steps: int,
    schedule: Schedule,
    seed: int,
    compute_terms: Callable[[int, Sequence[torch.Tensor]], Iterator[torch.Tensor]],
) -> Iterator[PeftModel]:
    wrapped = with_adapter(model, schedule, seed)
    try:
        with lean_products(wrapped):
            adapter = [parameter for parameter in wrapped.parameters() if parameter.requires_grad]
            batches = [np.array([step]) for step in range(steps)]
            optimise(adapter, lambda batch: compute_terms(int(batch[0]), adapter), batches, schedule, fused=True)
            yield wrapped
    finally:
        wrapped.unload()


def _as_loss(gradient: np.ndarray, adapter: Sequence[torch.Tensor]) -> torch.Tensor:
    """Return a linear function of the adapter that has this gradient, since the optimiser takes losses."""
    import torch

    weights = torch.nn.utils.parameters_to_vector(adapter).float()
    return weights @ torch.from_numpy(gradient).to(weights.device)
