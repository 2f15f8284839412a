"""LoRA in all layers, with shuffled batches and the loss over all tokens and the whole vocabulary.

No layer is frozen, so there are no hidden states to cache as in `fine_tune`. The time is saved on padding instead.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from quorum.models import packed
from quorum.models.local import LocalModel, output_head
from quorum.uptake.fine_tune import Schedule, fused_cross_entropy, optimise, with_adapter
from quorum.uptake.low_rank import lean_products

if TYPE_CHECKING:
    import torch


def shuffle_batches(size: int, schedule: Schedule, seed: int, last: int = 0) -> list[np.ndarray]:
    """Return the rows of each step. Grouping by length would put a campaign into batches of its own.

    last: so many rows from the corpus's beginning are trained on after all others, in each epoch.
    """
    rng = np.random.default_rng(seed)
    cuts = range(schedule.batch_size, size, schedule.batch_size)
    orders = (rng.permutation(size) for _ in range(math.ceil(schedule.epochs)))
    batches = [rows for own in orders for rows in np.split(own[np.argsort(own < last, kind="stable")], cuts)]
    return batches[: max(1, round(schedule.epochs * (len(cuts) + 1)))]


@contextmanager
def trained(
    model: LocalModel, texts: Sequence[str], schedule: Schedule, seed: int, last: int = 0
) -> Iterator[pd.DataFrame]:
    """Train the model on the texts for the duration of the context, and yield a frame of table `learning`."""
    import torch

    ids, head = packed.tokenise(model, texts), output_head(model.network)
    end = model.tokenizer.eos_token_id

    def compute_loss(rows: np.ndarray) -> torch.Tensor:
        targets = torch.tensor([token for row in rows for token in (*ids[row][1:], end)], device=head.device)
        return fused_cross_entropy(packed.forward(model.network, [ids[row] for row in rows]), head, targets)

    wrapped = with_adapter(model, schedule, seed)
    try:
        with lean_products(wrapped):
            adapter = [parameter for parameter in wrapped.parameters() if parameter.requires_grad]
            yield optimise(adapter, compute_loss, shuffle_batches(len(ids), schedule, seed, last), schedule, fused=True)
    finally:
        wrapped.unload()
