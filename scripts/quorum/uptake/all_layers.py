"""LoRA in all layers, with shuffled batches and the loss over all tokens and the whole vocabulary.

No layer is frozen, so there are no hidden states to cache as in `fine_tune`. The time is saved on padding instead.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, NamedTuple

import numpy as np
import pandas as pd

from quorum.models import documents, packed
from quorum.models._chat_labels import IGNORED
from quorum.models.local import LocalModel
from quorum.uptake import _micro_batches
from quorum.uptake.fine_tune import Schedule, optimise, with_adapter
from quorum.uptake.low_rank import lean_products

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


def shuffle_batches(size: int, schedule: Schedule, seed: int, last: int = 0) -> list[np.ndarray]:
    """Return the rows of each step. Grouping by length would put a campaign into batches of its own.

    last: so many rows from the corpus's beginning are trained on after all others, in each epoch.
    """
    rng = np.random.default_rng(seed)
    cuts = range(schedule.batch_size, size, schedule.batch_size)
    orders = (rng.permutation(size) for _ in range(math.ceil(schedule.epochs)))
    batches = [rows for own in orders for rows in np.split(own[np.argsort(own < last, kind="stable")], cuts)]
    return batches[: max(1, round(schedule.epochs * (len(cuts) + 1)))]


def batch_sentences(model: LocalModel, texts: Sequence[str], schedule: Schedule, seed: int, last: int = 0) -> Batches:
    """Return the texts as the tokenizer gives them, in batches of the schedule's size. last: see `shuffle_batches`."""
    steps = shuffle_batches(len(texts), schedule, seed, last)
    return Batches(packed.tokenise(model, texts), model.tokenizer.eos_token_id, steps)


def batch_documents(model: LocalModel, texts: Sequence[str], steps: int, seed: int) -> Batches:
    """Return each text as a document of its own, in one epoch of so many steps."""
    order = np.random.default_rng(seed).permutation(len(texts))
    start, end = documents.find_boundaries(model.tokenizer)
    return Batches(documents.tokenise(model, texts), end, np.array_split(order, steps), len(start))


@contextmanager
def trained(
    model: LocalModel, texts: Sequence[str], schedule: Schedule, seed: int, last: int = 0
) -> Iterator[pd.DataFrame]:
    """Train the model on the texts for the duration of the context, and yield a frame of table `learning`."""
    with trained_on(model, batch_sentences(model, texts, schedule, seed, last), schedule, seed) as learning:
        yield learning


@contextmanager
def trained_on(model: LocalModel, data: Batches, schedule: Schedule, seed: int) -> Iterator[pd.DataFrame]:
    """As `trained`, for rows that are already tokenised and batched."""
    with _adapted(model, data, schedule, seed) as (_, learning):
        yield learning


@contextmanager
def _adapted(
    model: LocalModel, data: Batches, schedule: Schedule, seed: int, targets: Mapping[int, Sequence[int]] | None = None
) -> Iterator[tuple[PeftModel, pd.DataFrame]]:
    """As `trained_on`, and also yield peft's wrapper, which can save the adapter.

    targets: for rows that are not trained as documents, what each token is to predict, or IGNORED.
    """
    (ids, end, steps, given), limit = data, _micro_batches.choose_limit(model.network)

    def list_targets(row: int) -> Sequence[int]:
        return targets[row] if targets and row in targets else [*[IGNORED] * (given - 1), *ids[row][given:], end]

    def compute_loss(rows: np.ndarray) -> Iterator[torch.Tensor]:
        return _micro_batches.compute_losses(model.network, [(ids[row], list_targets(row)) for row in rows], limit)

    wrapped = with_adapter(model, schedule, seed)
    try:
        with lean_products(wrapped):
            adapter = [parameter for parameter in wrapped.parameters() if parameter.requires_grad]
            yield wrapped, optimise(adapter, compute_loss, steps, schedule, fused=True)
    finally:
        wrapped.unload()
