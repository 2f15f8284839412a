"""Campaigns in each other's place: the same firm, adapter and batches, so that only the sentences differ."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

import numpy as np
import pandas as pd

from quorum.storage.log.logbook import progress
from quorum.studies.bargaining.uptake.trials import Trials, texts_of
from quorum.training.fine_tune import batches_of
from quorum.training.hidden_states import select


def without(batches: Sequence[np.ndarray], rows: np.ndarray) -> list[np.ndarray]:
    """The batches without these rows. Every other sentence keeps its step, so a batch may become empty."""
    return [batch[~np.isin(batch, rows)] for batch in batches]


def trace(
    trials: Trials, background: pd.DataFrame, campaigns: Mapping[str, Sequence[str]], sizes: Sequence[int]
) -> pd.DataFrame:
    """A frame of table wording_runs: the model after the first sentences of each campaign, at each of the sizes.

    The batches are those of the first campaign. One without sentences is that one left out of them.
    """
    own = trials.encode(texts_of(background))
    # All at once, since they share beginnings.
    sent = trials.encode([text for texts in campaigns.values() for text in texts])
    starts = dict(zip(campaigns, np.cumsum([len(own), *map(len, campaigns.values())]), strict=False))
    runs = []
    for size in sizes:
        first = select([own, sent], np.arange(len(own) + size))
        batches = batches_of(first, trials.schedule, trials.seed)
        for kind in progress(list(campaigns), "trainings"):
            if campaigns[kind]:
                rows = np.concatenate([np.arange(len(own)), starts[kind] + np.arange(size)])
                asked = trials.after(select([own, sent], rows), batches)
            else:
                asked = trials.after(first, without(batches, len(own) + np.arange(size)))
            runs.append(asked.assign(kind=kind, pool_size=size))
    return pd.concat(runs, ignore_index=True)
