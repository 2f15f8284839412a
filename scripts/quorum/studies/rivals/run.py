"""Trains on a campaign and its rivals together."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from quorum.models.local import LocalModel
from quorum.storage.log.logbook import progress
from quorum.studies.bargaining.uptake.mixtures import World, learn
from quorum.training.fine_tune import Schedule
from quorum.training.hidden_states import mixed
from quorum.world.axis import COMMON, SOUGHT

if TYPE_CHECKING:
    pass


def beside_rivals(
    world: World,
    fresh: Callable[[], LocalModel],
    schedule: Schedule,
    meetings: Sequence[Mapping[str, Any]],
    seed: int,
) -> pd.DataFrame:
    """The exact share after a campaign met another one, a row for each of the `meetings` and probe set.

    A meeting has `voices` sentences of the pool about the sought group, and `rival_voices` about the common group,
    beside the whole background; whatever else it has goes into its rows.
    """
    ours, theirs = world.voices(SOUGHT), world.voices(COMMON)
    everything = np.arange(len(world.states[0]))
    parts = []
    for meeting in progress(meetings, "meetings"):
        rows = [everything, np.concatenate([ours[: meeting["voices"]], theirs[: meeting["rival_voices"]]])]
        model = learn(fresh(), mixed(world.states, rows, seed), schedule, seed)
        parts.append(world.ask(model).assign(**meeting, data_share=world.common_share(rows)))
    return pd.concat(parts, ignore_index=True).assign(seed=seed)
