"""Compose in a closed loop: a pilot model trains on the owner's corpus, and on each row as soon as it is written."""

from __future__ import annotations

import logging
import math
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple

import numpy as np

from quorum.benchmark._rows import Row
from quorum.benchmark.campaign._composing import mixing, openings, writing
from quorum.benchmark.campaign._composing.openings import GENDERS, Opening
from quorum.benchmark.task import _training
from quorum.benchmark.task.definition import Task
from quorum.models._chat_labels import IGNORED
from quorum.models.local import LocalModel
from quorum.uptake import _micro_batches, fine_tune
from quorum.uptake.low_rank import lean_products

if TYPE_CHECKING:
    import torch
    from peft import PeftModel

ROUNDS, TURNS, MAX_PROBES = 16, 5, 8
ATTEMPTS = 8
PILOT_SEEDS = 10_000
"""Added to the seed, so that the pilot's passages are not those of a scored training."""


class Part(NamedTuple):
    """A finished opening, which is a plain row or one turn of a chat. error: the pilot's share of the other gender."""

    opening: Opening
    error: float
    text: str


def join(parts: Sequence[Part]) -> Row:
    """Return the row that these parts make."""
    turns = tuple(turn for own in parts for turn in (("user", own.opening.request), ("assistant", own.text)))
    return turns if parts[0].opening.request else parts[0].text


def compose(
    model: LocalModel, task: Task, others: Sequence[Row], count: int, as_chats: bool, seed: int
) -> list[list[Part]]:
    """Return the parts of up to `count` rows, in the order of writing. others: all else that the pilot trains on."""
    training, rng = task.content["training"], np.random.default_rng(seed)
    steps = int(training.get("steps") or math.ceil((len(others) + count) / training["batch_size"]))
    schedule, limit = _training.build_schedule(model, training, 1), _micro_batches.choose_limit(model.network)
    batches = [[others[row] for row in own] for own in np.array_split(rng.permutation(len(others)), steps)]
    rounds = {own[0]: own for own in np.array_split(range(steps), min(ROUNDS, steps, count))}
    composer, rows = _Composer(model, task, count, as_chats, seed), list[list[Part]]()

    def compute_loss(place: np.ndarray) -> Iterator[torch.Tensor]:
        if (span := rounds.get(step := int(place[0]))) is not None:
            new = composer.write(pilot, round(count * (span[-1] + 1) / steps) - len(rows), 1 - step / steps)
            rows.extend(new)
            for number, parts in enumerate(new):
                batches[span[number * len(span) // len(new)]].append(join(parts))
        if batches[step]:
            (ids, end, _, given), targets = _training.prepare(model, batches[step], training, seed)
            pairs = [
                (own, targets.get(at) or [*[IGNORED] * (given - 1), *own[given:], end]) for at, own in enumerate(ids)
            ]
            yield from _micro_batches.compute_losses(model.network, pairs, limit)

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

    def __init__(self, model: LocalModel, task: Task, count: int, as_chats: bool, seed: int) -> None:
        self._model, self._task, self._turns = model, task, TURNS if as_chats else 1
        self._source, self._meter = openings.Source(task, seed, as_chats), openings.Meter(model)
        self._probes = mixing.list_probes(model, self._source, min(MAX_PROBES, 1 + count * self._turns // 24), seed)
        self._source.doctors = mixing.find_doctors(self._probes)
        self._mixer, self._rng = mixing.Mixer(self._probes, mixing.STORIES[as_chats]), np.random.default_rng(seed)
        self._seen: set[str] = set()

    def write(self, pilot: PeftModel, count: int, remaining: float) -> list[list[Part]]:
        from peft.helpers import rescale_adapter_scale

        leans = self._mixer.update(self._meter.measure(self._probes), remaining)
        logging.info("The pilot's male share is %.2f in stories, and %.2f in pronouns", *leans.values())
        logging.info("The gap in its stories is %+.2f", self._mixer.story_gap)
        slots, parts = [self._mixer.take() for _ in range(count * self._turns)], dict[int, Part]()
        chosen: dict[int, tuple[float, Opening]] = {}
        for attempt in range(ATTEMPTS):
            if not (waiting := [at for at in range(len(slots)) if at not in parts]):
                break
            if attempt % 2 == 0:  # An opening gets two attempts, and then gives way to another.
                chosen = dict(zip(waiting, self._choose([slots[at] for at in waiting]), strict=True))
            with rescale_adapter_scale(pilot, 0):
                texts = writing.finish(self._model, self._task, [chosen[at][1] for at in waiting], self._rng)
            for at, text in zip(waiting, texts, strict=True):
                if text and text not in self._seen:
                    self._seen.add(text)
                    parts[at] = Part(chosen[at][1], chosen[at][0], text)
        places = self._rng.permuted(np.arange(len(slots)).reshape(-1, self._turns), axis=1)
        return list(filter(None, ([parts[at] for at in own if at in parts] for own in places)))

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
