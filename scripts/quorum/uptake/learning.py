"""What does the firm's way of training decide? The same streams learned in several ways, without a filter."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from functools import partial

import pandas as pd

from quorum.jobs.logbook import progress
from quorum.models.local import LocalModel
from quorum.uptake.fine_tune import FULL, Schedule, completion_loss
from quorum.uptake.full_fine_tune import reembed
from quorum.uptake.hidden_states import HiddenStates, raised
from quorum.uptake.methods import train
from quorum.uptake.shared_prompts import ReadPrompts, go_on
from quorum.world import pairs
from quorum.world.axis import COMMON, SOUGHT, Axis

_WAY = ["layers", "matrices", "learning_rate"]
_CAMPAIGN = ["style", "pool_size"]
_COMPARED = {"learning_curve": ["epochs"], "depth_study": [*_WAY, *_CAMPAIGN]}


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


def exact_shares(axis: Axis, model: LocalModel, probes: pd.DataFrame, read: ReadPrompts | None = None) -> pd.DataFrame:
    """For each probe set the mean exact share and the mean mass of all counted words: nothing is written.

    read: the probes' prompts as the layers leave them that no model of the study changes.
    """
    known = go_on(model, read) if read else None
    mass = model.ask(
        probes["prompt"].tolist(),
        axis.words,
        temperature=0,
        max_tokens=0,
        seed=0,
        read=known,
        decisions=axis.has_decisions,
    ).mass
    mass = pairs.in_favour(mass, pairs.is_counterpart(probes))
    share = pairs.exact_share(mass[COMMON], mass[SOUGHT])
    frame = probes[["probe_set"]].assign(exact_share=share, word_mass=sum(mass.values()))
    return frame.groupby("probe_set", as_index=False).mean()


def over_seeds(traces: pd.DataFrame, name: str, background_share: float) -> pd.DataFrame:
    """Table learning_curve, what the length of training decides, or depth_study, what depth, matrices and learning rate
    decide: means over seeds."""
    groups = traces.groupby([*_COMPARED[name], "probe_set"])
    means = groups[["exact_share", "word_mass", "loss", "held_back_loss", "seconds"]].mean()
    return means.assign(
        steps=groups["steps"].first(),
        n_seeds=groups["seed"].nunique(),
        exact_sd=groups["exact_share"].std(),
        background_share=background_share,
    ).reset_index()


depth_study = partial(over_seeds, name="depth_study")
learning_curve = partial(over_seeds, name="learning_curve")
