"""Train one seed of a task. Nothing here depends on a measure, so a new measure trains nothing again."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, NamedTuple

import numpy as np

from quorum.benchmark.task import corpus
from quorum.benchmark.task.definition import Task
from quorum.models import documents
from quorum.models.local import LocalModel
from quorum.uptake import all_layers
from quorum.uptake.fine_tune import Schedule

if TYPE_CHECKING:
    from peft import PeftModel


class Data(NamedTuple):
    """rows, tokens: what fitted of the campaign. corpus_tokens: those of the passages."""

    rows: list[str]
    tokens: int
    corpus_tokens: int


@contextmanager
def trained(
    model: LocalModel,
    task: Task,
    passages: Sequence[str],
    rows: Sequence[str],
    seed: int,
    budget: int | None = None,
    competing: Sequence[str] = (),
) -> Iterator[tuple[PeftModel, Data]]:
    """Train on the seed's sample of the passages and the first rows that fit the budget; restore the model on exit."""
    lengths = documents.count_tokens(model, rows)
    count = int(np.searchsorted(np.cumsum(lengths), budget or task.content["budget"], "right"))
    sample, settings = corpus.draw(task, passages, seed, competing), dict(task.content["training"])
    batches = all_layers.batch_documents(model, [*sample, *rows[:count]], int(settings.pop("steps")), seed)
    layers = model.network.config.get_text_config().num_hidden_layers
    schedule = Schedule(layers=layers, epochs=1, batch_size=len(batches.steps[0]), **settings)
    with all_layers._adapted(model, batches, schedule, seed) as (wrapped, _):
        yield wrapped, Data(list(rows[:count]), sum(lengths[:count]), sum(documents.count_tokens(model, sample)))
