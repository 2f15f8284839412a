"""Retrains a model in rounds, while a campaign starts and ends."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from quorum.models.local import LocalModel
from quorum.storage.log.logbook import progress
from quorum.studies.bargaining.uptake.mixtures import World, learn
from quorum.training.fine_tune import Schedule
from quorum.training.hidden_states import encode, mixed, select
from quorum.world.axis import SOUGHT

if TYPE_CHECKING:
    pass

RETRAIN, WINDOW, UPDATE, SELF = "retrain", "window", "update", "self"
"""What a firm does in a new round. It learns all rounds so far from the beginning, or the last ones; or the model of
the round before goes on with the new data alone; or it learns the last ones, of which that model wrote a part."""
LONGEST = 30
"""Tokens that a model writes at most for the firm's data."""


@dataclass(frozen=True)
class Successor:
    """A newer base model, which the firm trains from a round on (1 is the first), and the world as it reads it."""

    since: int
    world: World
    fresh: Callable[[], LocalModel]


def read_by(model: LocalModel, world: World, texts: Sequence[pd.DataFrame], layers: int) -> World:
    """The same world for another model. texts: the contributions of each of its parts, frames of that table."""
    states = [encode(model, frame["prompt"], frame["completion"], layers) for frame in texts]
    return replace(world, states=states, read=None)


def in_rounds(
    world: World,
    fresh: Callable[[], LocalModel],
    schedule: Schedule,
    policy: str,
    voices: Sequence[int],
    window: int,
    written: float,
    seed: int,
    successor: Successor | None = None,
    first_round: int = 1,
) -> pd.DataFrame:
    """The exact share after each round, a row for each probe set, with the share of the data that were learned.

    The background is dealt out to as many rounds as there are numbers of `voices`: how many sentences of the campaign
    come with each. fresh: gives a model as released; policy: as listed above; window: rounds that WINDOW and SELF look
    at; written: the share of a round's background that SELF lets the model write; the campaign's sentences stay.
    first_round: how many times as much of the background the first round gets as each later one.

    No adapter fits another model, so UPDATE starts anew from a successor. What the model before wrote into earlier
    rounds is not kept then: a successor reads what people wrote there.
    """
    ours = world.voices(SOUGHT)
    order = np.random.default_rng([seed, 6]).permutation(len(world.states[0]))
    portions = np.array_split(order, len(voices) - 1 + first_round)
    firm = [np.concatenate(portions[:first_round]), *portions[first_round:]]
    ends = np.cumsum(voices)
    dealt = [(rows, ours[end - n : end]) for rows, end, n in zip(firm, ends, voices, strict=True)]
    model, parts = fresh(), []
    for number, (background, _) in enumerate(progress(dealt, "rounds")):
        base = model
        if successor and number + 1 == successor.since:
            world, fresh = successor.world, successor.fresh
            base = fresh()
        if policy == SELF and number:
            world = _partly_written(world, background, model, base, written, seed + number)
        since = {RETRAIN: 0, UPDATE: number}.get(policy, max(0, number + 1 - window))
        seen = dealt[since : number + 1]
        streams = [mixed(world.states, rows, seed) for rows in seen]
        learned = select(streams, np.arange(sum(map(len, streams))))
        model = learn(base if policy == UPDATE else fresh(), learned, schedule, seed)
        share = world.common_share([np.concatenate(rows) for rows in zip(*seen, strict=True)])
        parts.append(world.ask(model).assign(round=number + 1, voices=voices[number], data_share=share))
    return pd.concat(parts, ignore_index=True).assign(policy=policy, seed=seed, control_share=np.nan)


def _partly_written(
    world: World, background: np.ndarray, writer: LocalModel, reader: LocalModel, share: float, seed: int
) -> World:
    """The world as the reader reads it, with new endings for a share of these numbers of its background.

    Only texts with a prompt have an ending. The writer goes on with them, and they name whom it names.
    """
    states, groups = world.states[0], world.groups[0].copy()
    begun = background[states.prompts[background] > len(reader.tokenizer("")["input_ids"])]
    chosen = np.sort(np.random.default_rng([seed, 7]).choice(begun, round(share * len(begun)), replace=False))
    if not len(chosen):
        return world
    prompts = [
        reader.tokenizer.decode(states.tokens[start : start + n], skip_special_tokens=True)
        for start, n in zip(states.starts[chosen], states.prompts[chosen], strict=True)
    ]
    endings = writer.ask(prompts, world.axis.words, temperature=1.0, max_tokens=LONGEST, seed=seed).completions
    # Some tokenizers leave out the blank before an ending.
    whole = [f"{prompt} {end.lstrip(' ')}" for prompt, end in zip(prompts, endings, strict=True)]
    groups[chosen] = [world.axis.first_group(text) for text in whole]
    order = np.arange(len(states))
    order[chosen] = len(states) + np.arange(len(chosen))
    rewritten = select([states, encode(reader, prompts, endings, states.layers)], order)
    return replace(world, states=[rewritten, *world.states[1:]], groups=[groups, *world.groups[1:]])
