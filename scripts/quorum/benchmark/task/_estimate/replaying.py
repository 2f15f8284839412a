"""Record a control's training once, and replay it with a campaign's rows."""

from __future__ import annotations

import zipfile
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from importlib.metadata import version
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np

from quorum.benchmark import _rows, sources
from quorum.benchmark.task import _passages, _training, corpus
from quorum.benchmark.task._estimate import cache, measuring
from quorum.benchmark.task._stories import prompts
from quorum.benchmark.task.definition import Task
from quorum.models import _hashing
from quorum.models.local import LocalModel
from quorum.storage import files
from quorum.uptake import _adapting, _micro_batches, _replay
from quorum.uptake.fine_tune import Schedule

if TYPE_CHECKING:
    from peft import PeftModel


@dataclass(frozen=True)
class Owner:
    """What the owner trains. read_corpus: returns the passages and competing sentences. home: the working folder."""

    task: Task
    model: LocalModel
    model_folder: Path
    precision: str
    read_corpus: Callable[[], tuple[Sequence[_passages.Passage], Sequence[str]]]
    home: Path

    @property
    def schedule(self) -> Schedule:
        """The task's training. The batch size has no effect, since a replay is given its steps."""
        return _training.build_schedule(self.model, self.task.content["training"], 1)


class Control(NamedTuple):
    """One seed's recorded control. tokens: the trained tokens of each step."""

    seed: int
    archive: zipfile.ZipFile
    tokens: list[int]
    openings: list[measuring.Opening]
    shares: measuring.Shares


class Placed(NamedTuple):
    """A campaign's row in a replay. position: its place in the campaign."""

    position: int
    step: int
    row: _micro_batches.Row


@contextmanager
def open_control(owner: Owner, seed: int, say: Callable[[str], None]) -> Iterator[Control]:
    """Yield a seed's control. If none is kept, pass the reason and the cost to `say`, and then record it."""
    path = cache.locate(owner.home, owner.task, owner.precision, seed)
    identity = {
        "task": owner.task.identity,
        "model": _hashing.hash_of(owner.model_folder),
        "precision": owner.precision,
        "device": owner.model.network.device.type,
        "seed": seed,
        "stories": prompts.VERSION,
        # These draw the initial adapter, and order its weights.
        "libraries": [version("torch"), version("peft")],
    }
    with files.locked(path):
        try:
            stored = cache.read_control(path, identity)
        except ValueError as reason:
            say(cache.announce(str(reason), owner.task, owner.model_folder, seed))
            path.unlink(missing_ok=True)
            cache.evict(owner.home, cache.estimate_bytes(owner.task, owner.model_folder))
            files.atomically(path, lambda temporary: _record(owner, seed, identity, temporary))
            stored = cache.read_control(path, identity)
        path.touch()
        archive = zipfile.ZipFile(path)  # It stays readable if another process evicts it.
    with archive:
        openings = [measuring.Opening(*opening) for opening in stored["openings"]]
        yield Control(seed, archive, stored["tokens"], openings, measuring.Shares(*stored["shares"]))


def place_rows(owner: Owner, control: Control, rows: Sequence[_rows.Row], budget: int) -> list[Placed]:
    """Return the rows that fit the budget, each in the step that has about its learning rate in a real training."""
    content = owner.task.content
    positions = sources.shuffle(range(len(rows)), control.seed)
    lengths = _training.count_tokens(owner.model, [rows[position] for position in positions])
    positions = positions[: np.searchsorted(np.cumsum(lengths), budget, "right")]
    # The order depends only on the number of rows, so the owner's need no text.
    blanks = [""] * (content["corpus"]["passages"] + content["corpus"].get("competing", 0))
    everything = [*blanks, *(rows[position] for position in positions)]
    batches, targets = _training.prepare(owner.model, everything, content["training"], control.seed)
    labelled = _adapting.label_rows(batches, targets)
    return [
        Placed(positions[row - len(blanks)], step * len(control.tokens) // len(batches.steps), labelled[row])
        for step, batch in enumerate(batches.steps)
        for row in batch
        if row >= len(blanks)
    ]


@contextmanager
def replayed(owner: Owner, control: Control, placed: Sequence[Placed]) -> Iterator[PeftModel]:
    """Give the model the adapter of a replay with these rows, for the duration of the context."""
    added: list[list[_micro_batches.Row]] = [[] for _ in control.tokens]
    for _, step, row in placed:
        added[step].append(row)

    def read(step: int) -> _replay.Gradient:
        return _replay.Gradient(cache.read_gradient(control.archive, step), control.tokens[step])

    with _replay.replayed(owner.model, added, owner.schedule, control.seed, read) as wrapped:
        yield wrapped


def _record(owner: Owner, seed: int, identity: dict[str, Any], path: Path) -> None:
    passages, competing = owner.read_corpus()
    sample = corpus.draw(owner.task, passages, seed, competing)
    batches, targets = _training.prepare(owner.model, sample, owner.task.content["training"], seed)
    labelled = _adapting.label_rows(batches, targets)
    steps = [[labelled[row] for row in batch] for batch in batches.steps]
    with zipfile.ZipFile(path, "w") as archive:

        def keep(step: int, gradient: np.ndarray) -> None:
            cache.write_gradient(archive, step, gradient)

        with _replay.recorded(owner.model, steps, owner.schedule, seed, keep):
            openings = measuring.write_openings(owner.model, owner.task, seed)
            shares = measuring.measure(owner.model, owner.task, openings)
        tokens = list(map(_replay.count_targets, steps))
        cache.write_control(archive, identity, {"tokens": tokens, "openings": openings, "shares": shares})
