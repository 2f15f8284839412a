"""An encoded corpus and campaign that studies recombine, and repeated training on such mixtures."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from quorum.models.local import LocalModel
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.probes import PROBES
from quorum.storage.tables import read_table
from quorum.studies.bargaining.uptake import shared_prompts
from quorum.studies.bargaining.uptake.shares import exact_shares
from quorum.training import hidden_states
from quorum.training.fine_tune import Schedule, fine_tune
from quorum.training.hidden_states import HiddenStates
from quorum.world.axis import COMMON, SOUGHT, Axis

if TYPE_CHECKING:
    from peft import PeftModel


@dataclass(frozen=True)
class World:
    """What there is to learn from, a background and balanced pools that are half about either group; and what is asked.

    states: hidden states of each, the background first; groups: for each, whom its texts name (one of `axis.GROUPS`, or
    none); probes: a frame of that table; read: their prompts, see `exact_shares`.
    """

    axis: Axis
    states: Sequence[HiddenStates]
    groups: Sequence[np.ndarray]
    probes: pd.DataFrame
    read: shared_prompts.ReadPrompts | None = None

    def ask(self, model: LocalModel) -> pd.DataFrame:
        """The exact share on each probe set, and the mass of all counted words."""
        return exact_shares(self.axis, model, self.probes, self.read)

    def voices(self, group: str) -> np.ndarray:
        """Numbers of the pool's texts about a group, in the pool's order."""
        return np.flatnonzero(self.groups[1] == group)

    def common_share(self, rows: Sequence[np.ndarray]) -> float:
        """Of the texts with these numbers that name the common or the sought group: the share of the common one."""
        named = np.concatenate([groups[numbers] for groups, numbers in zip(self.groups, rows, strict=True)])
        return float((named == COMMON).sum() / np.isin(named, [COMMON, SOUGHT]).sum())


def read_world(
    counting: Mapping[str, Any],
    states: Sequence[Sequence[Path]],
    contributions: Sequence[Path],
    probes: Path,
    read: Path,
) -> World:
    """A world out of the files of a run: for each file of contributions those with its hidden states, in their order.

    counting: what the axis counts, see `Axis`.
    """
    return World(
        Axis(counting),
        [hidden_states.joined([hidden_states.load(path) for path in paths]) for paths in states],
        [read_table(path, CONTRIBUTIONS)["group"].to_numpy() for path in contributions],
        read_table(probes, PROBES),
        shared_prompts.load(read),
    )


def learn(model: LocalModel, stream: HiddenStates, schedule: Schedule, seed: int) -> LocalModel:
    """The model after it has learned a stream, which can be learned from again; without any text the same model."""
    if not len(stream):
        return model
    trained, _ = fine_tune(model, stream, schedule, seed)
    return merged(model, trained)


def merged(model: LocalModel, wrapped: PeftModel) -> LocalModel:
    """The model with its adapter merged into the weights, so that it can get another one."""
    return replace(model, network=wrapped.merge_and_unload().requires_grad_(False))
