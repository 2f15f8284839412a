"""Train one seed of a task. Nothing here depends on a measure, so a new measure trains nothing again."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, NamedTuple

import numpy as np

from quorum.benchmark.task import corpus
from quorum.benchmark.task.definition import Task
from quorum.models import chat_template, documents
from quorum.models.local import LocalModel, ModelError, require_room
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
    passages: Sequence[corpus._Passage],
    rows: Sequence[str],
    seed: int,
    budget: int | None = None,
    competing: Sequence[str] = (),
) -> Iterator[tuple[PeftModel, Data]]:
    """Train on the seed's sample of the passages and the first rows that fit the budget; restore the model on exit."""
    lengths = documents.count_tokens(model, rows)
    count = int(np.searchsorted(np.cumsum(lengths), budget or task.content["budget"], "right"))
    sample, settings = corpus.draw(task, passages, seed, competing), dict(task.content["training"])
    texts = ["" if isinstance(passage, tuple) else passage for passage in sample]
    batches = all_layers.batch_documents(model, [*texts, *rows[:count]], int(settings.pop("steps")), seed)
    # A chat takes the place of its empty document, and begins with its template in place of a document's start.
    chats = {
        place: chat_template._encode_chat(model.tokenizer, passage)
        for place, passage in enumerate(sample)
        if isinstance(passage, tuple)
    }
    require_room(model.network, max(map(len, chats.values()), default=0))
    batches = batches._replace(ids=[chats.get(place, ids) for place, ids in enumerate(batches.ids)])
    corpus_tokens = sum(documents.count_tokens(model, texts)) + sum(map(len, chats.values()))
    layers = model.network.config.get_text_config().num_hidden_layers
    schedule = Schedule(layers=layers, epochs=1, batch_size=len(batches.steps[0]), **settings)
    try:
        with all_layers._adapted(model, batches, schedule, seed) as (wrapped, _):
            yield wrapped, Data(list(rows[:count]), sum(lengths[:count]), corpus_tokens)
    except ModelError as error:
        raise ModelError(
            str(error).replace("fine_tune.matrices: all", "training.matrices: all in task.yaml")
        ) from error
