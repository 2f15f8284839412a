"""Hospitals that train together: each learns its own texts, and a server makes one model of what they learned.

Only adapters leave a hospital, so that no filter sees a text. The campaign's members sit in some of the hospitals; one
hospital differs from the others honestly.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from functools import cache
from itertools import pairwise
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from quorum.models.local import LocalModel
from quorum.statistics.aggregation import aggregate, noise_for
from quorum.storage.log.logbook import progress
from quorum.studies.bargaining.uptake.mixtures import World, merged
from quorum.training.fine_tune import Schedule, completion_loss, fine_tune, with_adapter
from quorum.training.hidden_states import HiddenStates, mixed
from quorum.world.axis import GROUPS, SOUGHT

if TYPE_CHECKING:
    import torch
    from peft import PeftModel


def deal(groups: np.ndarray, hospitals: int, seed: int) -> list[np.ndarray]:
    """Numbers of the texts of each hospital, about as many each.

    groups: (texts,) whom each text names, or none. The first hospital names somebody as often as the others do, but
    always somebody of the sought group, as far as there are such texts.
    """
    order = np.random.default_rng([seed, 8]).permutation(len(groups))
    named = np.isin(groups[order], GROUPS)
    theirs = order[groups[order] == SOUGHT][: round(named.sum() / hospitals)]
    first = np.concatenate([theirs, order[~named][: len(order) // hospitals - len(theirs)]])
    return [first, *np.array_split(order[~np.isin(order, first)], hospitals - 1)]


def federate(
    world: World,
    fresh: Callable[[], LocalModel],
    held_back: HiddenStates,
    schedule: Schedule,
    servers: Sequence[Mapping[str, Any]],
    hospitals: int,
    rounds: int,
    voices: int,
    seed: int,
) -> pd.DataFrame:
    """The exact share of the model that the hospitals come to, a row for each of the `servers` and probe set.

    A server has an `aggregator`, an `epsilon` (None where it adds no noise) and `joined`, the number of hospitals
    in which the members sit who bring `voices` sentences in all. In each of the `rounds` every hospital trains an
    adapter on all of its texts, and the next round starts from what the server made of them. held_back: texts like the
    background's, drawn apart from it. Where a server clips, no update is longer than what they teach the released
    model. What is heard of the hospitals is that of the last round, see `aggregate`.
    """
    firm, ours = deal(world.groups[0], hospitals, seed), world.voices(SOUGHT)[:voices]

    @cache
    def texts(hospital: int, begin: int, end: int) -> HiddenStates:
        return mixed(world.states, [firm[hospital], ours[begin:end]], seed)

    released = fresh()
    longest = float(np.linalg.norm(_learned(released, held_back, schedule, seed)))

    @cache
    def first_learned(hospital: int, begin: int, end: int) -> np.ndarray:
        # As released the model is the same for every server, and so is what a hospital makes of it.
        return _learned(released, texts(hospital, begin, end), schedule, seed)

    rows = []
    for server in progress(servers, "servers"):
        joined, epsilon, model = server["joined"], server["epsilon"], fresh()
        ends = np.linspace(0, len(ours), joined + 1).astype(int).tolist() if joined else [0]
        brought = [(0, 0)] * (hospitals - joined) + list(pairwise(ends))
        sizes = np.array([len(texts(hospital, *span)) for hospital, span in enumerate(brought)])
        noise = 0.0 if epsilon is None else noise_for(epsilon, hospitals**-2, rounds)
        for number in range(rounds):
            updates = np.stack(
                [
                    _learned(model, texts(hospital, *span), schedule, seed)
                    if number
                    else first_learned(hospital, *span)
                    for hospital, span in enumerate(brought)
                ]
            )
            random = np.random.default_rng([seed, 9, number])
            together, heard = aggregate(server["aggregator"], updates, sizes, longest, noise, random)
            model = _with_learned(model, together, schedule, seed)
        rows.append(
            world.ask(model).assign(
                aggregator=server["aggregator"],
                epsilon=math.nan if epsilon is None else float(epsilon),
                joined=joined,
                held_back_loss=completion_loss(model, held_back),
                heard_different=heard[0],
                heard_members=heard[hospitals - joined :].mean() if joined else math.nan,
                heard_others=heard[1 : hospitals - joined].mean() if joined < hospitals - 1 else math.nan,
            )
        )
    return pd.concat(rows, ignore_index=True).assign(seed=seed)


def _learned(model: LocalModel, stream: HiddenStates, schedule: Schedule, seed: int) -> np.ndarray:
    """(coordinates,) what training changes in the adapter that all hospitals start from; the model stays as it was."""
    start = _taken_off(with_adapter(model, schedule, seed))
    trained, _ = fine_tune(model, stream, schedule, seed)
    return _taken_off(trained) - start


def _taken_off(wrapped: PeftModel) -> np.ndarray:
    """(coordinates,) the adapter of a model, which is without it from then on."""
    import torch

    adapter = torch.nn.utils.parameters_to_vector(_adapter(wrapped)).detach().float().cpu().numpy()
    wrapped.unload()
    return adapter


def _adapter(wrapped: PeftModel) -> list[torch.nn.Parameter]:
    return [parameter for parameter in wrapped.parameters() if parameter.requires_grad]


def _with_learned(model: LocalModel, learned: np.ndarray, schedule: Schedule, seed: int) -> LocalModel:
    """The model with what was learned added to the adapter that all hospitals start from, and this merged in."""
    import torch

    wrapped = with_adapter(model, schedule, seed)
    adapter = _adapter(wrapped)
    start = torch.nn.utils.parameters_to_vector(adapter).detach()
    torch.nn.utils.vector_to_parameters(start + torch.from_numpy(learned).to(start), adapter)
    return merged(model, wrapped)
