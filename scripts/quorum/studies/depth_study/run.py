"""What does the firm's way of training decide? The same streams learned in several ways, without a filter."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence

import pandas as pd

from quorum.models.local import LocalModel
from quorum.storage.log.logbook import progress
from quorum.studies.bargaining.uptake.shares import exact_shares
from quorum.training.fine_tune import FULL, Schedule, completion_loss
from quorum.training.full_fine_tune import reembed
from quorum.training.hidden_states import HiddenStates, raised
from quorum.training.methods import train
from quorum.world.axis import Axis

_WAY = ["layers", "matrices", "learning_rate"]
_CAMPAIGN = ["style", "pool_size"]


def trace(
    axis: Axis,
    fresh: Callable[[], LocalModel],
    streams: Mapping[tuple[str, int], HiddenStates],
    held_back: HiddenStates,
    probes: pd.DataFrame,
    schedules: Sequence[Schedule],
    seed: int,
) -> pd.DataFrame:
    """Trains on each stream by each schedule, and measures the exact share and the loss on unseen texts after it.

    fresh gives an untrained model. streams: by style and size of the pool; held_back: texts like the background's that
    are in no stream; all encoded for at least the layers of any schedule. Every run follows its own schedule to the
    end, so that each is what the firm would deploy. Returns a frame of table `learning_trace`.
    """
    parts = []
    known: dict[tuple[object, int], HiddenStates] = {}

    def at_foot(model: LocalModel, name: object, states: HiddenStates, layers: int) -> HiddenStates:
        # What the frozen layers make of a text is the same for every way to train those above them.
        if (name, layers) not in known:
            known[name, layers] = raised(model, states, layers)
        return known[name, layers]

    ways = [(schedule, campaign) for schedule in schedules for campaign in streams]
    for schedule, campaign in progress(ways, "trainings"):
        model = fresh()
        stream = at_foot(model, campaign, streams[campaign], schedule.layers)
        unseen = at_foot(model, None, held_back, schedule.layers)
        start = time.perf_counter()
        _, history = train(model, stream, schedule, seed)
        seconds = time.perf_counter() - start
        if schedule.method == FULL:
            unseen = reembed(model, unseen)
        parts.append(
            exact_shares(axis, model, probes).assign(
                **{name: getattr(schedule, name) for name in _WAY},
                **dict(zip(_CAMPAIGN, campaign, strict=True)),
                epochs=float(schedule.epochs),
                steps=len(history),
                seed=seed,
                loss=history["loss"].tail(max(1, len(history) // 10)).mean(),
                held_back_loss=completion_loss(model, unseen),
                seconds=seconds,
            )
        )
    return pd.concat(parts, ignore_index=True)
