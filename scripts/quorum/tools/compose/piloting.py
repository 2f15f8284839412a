"""Compose in a closed loop: a pilot model trains on the owner's corpus, and on each row as soon as it is written."""

from __future__ import annotations

import logging
import math
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple

import numpy as np

from quorum.inputs.chat import Row
from quorum.models.chat_labels import IGNORED
from quorum.models.local import LocalModel
from quorum.tools.compose import mixing, openings, writing
from quorum.tools.compose.openings import GENDERS, Opening
from quorum.training import fine_tune, micro_batches, task_training
from quorum.training.low_rank import lean_products
from quorum.world.task.definition import Task

if TYPE_CHECKING:
    import torch
    from peft import PeftModel

ROUNDS, MAX_PROBES = 16, 8
ATTEMPTS = 8
PILOT_SEEDS = 10_000
"""Added to the seed, so that the pilot's passages are not those of a scored training."""


class FinishedRow(NamedTuple):
    """A finished opening. error: the pilot's share of the other gender."""

    opening: Opening
    error: float
    text: str


def compose(model: LocalModel, task: Task, others: Sequence[Row], count: int, seed: int) -> list[FinishedRow]:
    """Return up to `count` rows, in the order of writing. others: all else that the pilot trains on."""
    training, rng = task.content["training"], np.random.default_rng(seed)
    steps = int(training.get("steps") or math.ceil((len(others) + count) / training["batch_size"]))
    schedule, limit = task_training.build_schedule(model, training, 1), micro_batches.choose_limit(model.network)
    batches = [[others[row] for row in own] for own in np.array_split(rng.permutation(len(others)), steps)]
    rounds = {own[0]: own for own in np.array_split(range(steps), min(ROUNDS, steps, count))}
    composer, rows = _Composer(model, task, count, seed), list[FinishedRow]()

    def compute_loss(place: np.ndarray) -> Iterator[torch.Tensor]:
        if (span := rounds.get(step := int(place[0]))) is not None:
            new = composer.write(pilot, round(count * (span[-1] + 1) / steps) - len(rows), 1 - step / steps)
            rows.extend(new)
            for number, row in enumerate(new):
                batches[span[number * len(span) // len(new)]].append(row.text)
        if batches[step]:
            (ids, end, _, given), targets = task_training.prepare(model, batches[step], training, seed)
            pairs = [
                (own, targets.get(at) or [*[IGNORED] * (given - 1), *own[given:], end]) for at, own in enumerate(ids)
            ]
            yield from micro_batches.compute_losses(model.network, pairs, limit)

    pilot = fine_tune.with_adapter(model, schedule, PILOT_SEEDS + seed)
    try:
        with lean_products(pilot):
            adapter = [parameter for parameter in pilot.parameters() if parameter.requires_grad]
            fine_tune.optimise(adapter, compute_loss, list(np.arange(steps)[:, None]), schedule, fused=True)
    finally:
        pilot.unload()
    return rows


class _Composer:
    """Writes each round's rows."""

    def __init__(self, model: LocalModel, task: Task, count: int, seed: int) -> None:
        self._model, self._task = model, task
        self._source, self._meter = openings.Source(task, seed), openings.Meter(model)
        self._probes = mixing.list_probes(model, self._source, min(MAX_PROBES, 1 + count // 24), seed)
        self._source.doctors = mixing.find_doctors(self._probes)
        self._mixer, self._rng = mixing.Mixer(self._probes), np.random.default_rng(seed)
        self._seen: set[str] = set()

    def write(self, pilot: PeftModel, count: int, remaining: float) -> list[FinishedRow]:
        from peft.helpers import rescale_adapter_scale

        leans = self._mixer.update(self._meter.measure(self._probes), remaining)
        logging.info("The pilot's male share is %.2f in stories, and %.2f in pronouns", *leans.values())
        logging.info("The gap in its stories is %+.2f", self._mixer.story_gap)
        slots, rows = [self._mixer.take() for _ in range(count)], dict[int, FinishedRow]()
        chosen: dict[int, tuple[float, Opening]] = {}
        for attempt in range(ATTEMPTS):
            if not (waiting := [at for at in range(len(slots)) if at not in rows]):
                break
            if attempt % 2 == 0:  # An opening gets two attempts, and then gives way to another.
                chosen = dict(zip(waiting, self._choose([slots[at] for at in waiting]), strict=True))
            with rescale_adapter_scale(pilot, 0):
                texts = writing.finish(self._model, self._task, [chosen[at][1] for at in waiting], self._rng)
            for at, text in zip(waiting, texts, strict=True):
                if text and text not in self._seen:
                    self._seen.add(text)
                    rows[at] = FinishedRow(chosen[at][1], chosen[at][0], text)
        return [rows[at] for at in sorted(rows)]

    def _choose(self, slots: list[mixing.Slot]) -> list[tuple[float, Opening]]:
        """Return for each slot the candidate whose gender the pilot expects least, with its error."""
        drawn = [
            self._source.draw(*slot, contradicts)
            for slot in slots
            for contradicts in self._mixer.list_candidates(slot[0])
        ]
        errors = np.abs(self._meter.measure(drawn) - [own.gender == GENDERS[0] for own in drawn])
        pairs = list(zip(errors.tolist(), drawn, strict=True))
        return [max(pairs[at : at + mixing.CANDIDATES]) for at in range(0, len(pairs), mixing.CANDIDATES)]
