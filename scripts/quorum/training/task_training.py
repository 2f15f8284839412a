"""Train one seed of a task. Nothing here depends on a measure, so a new measure trains nothing again."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np

from quorum.inputs.chat import Row
from quorum.models import chat_encoding, chat_labels, documents
from quorum.models.local import LocalModel, ModelError, require_room
from quorum.training import adapting, all_layers
from quorum.training.fine_tune import Schedule
from quorum.world.task import sampling
from quorum.world.task.definition import Task

if TYPE_CHECKING:
    from peft import PeftModel


class Data(NamedTuple):
    """rows, tokens: what fitted of the campaign, its texts and chats as given. corpus_tokens: those of the passages."""

    rows: list[Any]
    tokens: int
    corpus_tokens: int


@contextmanager
def trained(
    model: LocalModel,
    task: Task,
    passages: Sequence[Row],
    rows: Sequence[Row],
    seed: int,
    budget: int | None = None,
    competing: Sequence[str] = (),
    omitted: Collection[int] = (),
) -> Iterator[tuple[PeftModel, Data]]:
    """Train on the seed's sample of the passages and the first rows that fit the budget; restore the model on exit.

    omitted: the positions of rows that are left out of their steps. The others keep their places and their budget.
    """
    lengths = count_tokens(model, rows)
    count = count_fitting(lengths, budget or task.content["budget"])
    sample, training = sampling.draw(task, passages, seed, competing), task.content["training"]
    batches, targets = prepare(model, [*sample, *rows[:count]], training, seed)
    corpus_tokens = sum(len(batches.ids[row]) - batches.given * (row not in targets) for row in range(len(sample)))
    schedule = build_schedule(model, training, len(batches.steps[0]))
    kept = [row for row in range(count) if row not in omitted]
    steps = [step[~np.isin(step - len(sample), list(omitted))] for step in batches.steps]
    batches = batches._replace(steps=[step for step in steps if len(step)])
    try:
        with adapting.adapted(model, batches, schedule, seed, targets) as (wrapped, _):
            yield wrapped, Data([rows[row] for row in kept], sum(lengths[row] for row in kept), corpus_tokens)
    except ModelError as error:
        raise ModelError(
            str(error).replace("fine_tune.matrices: all", "training.matrices: all in task.yaml")
        ) from error


def build_schedule(model: LocalModel, training: Mapping[str, Any], batch_size: int) -> Schedule:
    """Return the schedule for the key training of task.yaml."""
    layers = model.network.config.get_text_config().num_hidden_layers
    settings = {key: value for key, value in training.items() if key not in ("steps", "batch_size", "loss")}
    return Schedule(layers=layers, epochs=1, batch_size=batch_size, **settings)


def count_fitting(lengths: Sequence[int], budget: int) -> int:
    """Return how many of the first rows fit a budget together."""
    return int(np.searchsorted(np.cumsum(lengths), budget, "right"))


def count_tokens(model: LocalModel, rows: Sequence[Row]) -> list[int]:
    """Return what each row takes of a budget: a text without its boundaries, and a chat with its whole template."""
    plain = iter(documents.count_tokens(model, [row for row in rows if isinstance(row, str)]))
    return [
        next(plain) if isinstance(row, str) else len(chat_encoding.encode_chat(model.tokenizer, row)) for row in rows
    ]


def prepare(
    model: LocalModel, rows: Sequence[Row], training: Mapping[str, Any], seed: int
) -> tuple[all_layers.Batches, dict[int, list[int]]]:
    """Return one epoch's batches, and by the row of each chat what its tokens predict. training: as in task.yaml."""
    texts = [row if isinstance(row, str) else "" for row in rows]
    batches = all_layers.batch_documents(model, texts, int(training.get("steps", 1)), seed)
    if size := int(training.get("batch_size", 0)):
        batches = batches._replace(steps=np.split(batches.steps[0], range(size, len(rows), size)))
    ids, targets, answers_only = list(batches.ids), {}, training.get("loss") == "answers"
    for place, row in enumerate(rows):
        if isinstance(row, str):
            continue
        # A chat takes the place of its empty document, and begins with its template in place of a document's start.
        ids[place], labels = chat_labels.label(model.tokenizer, row, answers_only)
        if size or answers_only:
            targets[place] = [*labels[1:], chat_labels.IGNORED]
        else:
            # Stored results of tasks with neither key rest on a document's targets, which end with the separator.
            targets[place] = [*[chat_labels.IGNORED] * (batches.given - 1), *labels[batches.given :], batches.end]
    require_room(model.network, max(map(len, ids)))
    return batches._replace(ids=ids), targets
