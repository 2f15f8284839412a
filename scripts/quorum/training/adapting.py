"""Train an adapter in all layers, and remove it afterwards."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, NamedTuple

import numpy as np
import pandas as pd

from quorum.models.chat_labels import IGNORED
from quorum.models.local import LocalModel
from quorum.training import micro_batches
from quorum.training.fine_tune import Schedule, optimise, with_adapter
from quorum.training.low_rank import lean_products, merged_products

if TYPE_CHECKING:
    import torch
    from peft import PeftModel


class Batches(NamedTuple):
    """The token ids of each row, the token that follows every row, and the rows of each step.

    given: the tokens at the start of each row that the loss does not predict.
    """

    ids: Sequence[Sequence[int]]
    end: int
    steps: Sequence[np.ndarray]
    given: int = 1


def label_rows(data: Batches, targets: Mapping[int, Sequence[int]] | None) -> list[micro_batches.Row]:
    """Return each row's tokens with what they are to predict. targets: as for `adapted`."""
    targets, unpredicted = targets or {}, [IGNORED] * (data.given - 1)
    return [
        (ids, targets[row] if row in targets else [*unpredicted, *ids[data.given :], data.end])
        for row, ids in enumerate(data.ids)
    ]


@contextmanager
def adapted(
    model: LocalModel, data: Batches, schedule: Schedule, seed: int, targets: Mapping[int, Sequence[int]] | None = None
) -> Iterator[tuple[PeftModel, pd.DataFrame]]:
    """Train the model for the duration of the context, and yield peft's wrapper and a frame of table `learning`.

    targets: for rows that are not trained as documents, what each token is to predict, or IGNORED.
    """
    labelled = label_rows(data, targets)
    limit = micro_batches.choose_limit(model.network)

    def compute_loss(rows: np.ndarray) -> Iterator[torch.Tensor]:
        return micro_batches.compute_losses(model.network, [labelled[row] for row in rows], limit)

    wrapped = with_adapter(model, schedule, seed)
    try:
        with lean_products(wrapped):
            adapter = [parameter for parameter in wrapped.parameters() if parameter.requires_grad]
            history = optimise(adapter, compute_loss, data.steps, schedule, fused=True)
        with merged_products(wrapped):
            yield wrapped, history
    finally:
        wrapped.unload()
