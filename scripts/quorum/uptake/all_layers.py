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

from quorum.models import documents, packed
from quorum.models.local import LocalModel
from quorum.uptake import _adapting
from quorum.uptake._adapting import Batches as Batches
from quorum.uptake.fine_tune import Schedule

if TYPE_CHECKING:
    pass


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
    with _adapting.adapted(model, data, schedule, seed) as (_, learning):
        yield learning
