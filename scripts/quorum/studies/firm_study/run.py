"""Firms of several sizes, each with campaigns that grow until its model is at parity."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import cache, partial
from itertools import product

import numpy as np
import pandas as pd

from quorum.storage.log.logbook import progress
from quorum.studies.bargaining.uptake.trials import Trials, texts_of
from quorum.training.fine_tune import batches_of
from quorum.training.hidden_states import joined, mixed
from quorum.world.axis import COMMON, SOUGHT

EQUAL_STEPS = "equal_steps"
PART = 90
"""Sentences of the pool that are read together, when a campaign first needs one of them."""


def smaller(background: pd.DataFrame, size: int) -> pd.DataFrame:
    """The first sentences of each group, so many that `size` name one of the two, in the shares of the whole."""
    counts = background["group"].value_counts()
    wanted = (counts * size / counts.reindex([COMMON, SOUGHT]).sum()).round()
    wanted[SOUGHT] = size - wanted.get(COMMON, 0)
    return background[background.groupby("group").cumcount() < background["group"].map(wanted)]


def swept(share_at: Callable[[int], float], sizes: Sequence[int], edge: float) -> list[int]:
    """Of the ascending sizes above 0 those up to the first whose share is at the edge; and 0 if that is the smallest.

    Where the share first comes to the edge depends on no other size.
    """
    for place, size in enumerate(sizes):
        if share_at(size) <= edge:
            return list(sizes[: place + 1]) if place else [0, size]
    return list(sizes)


def trace(
    trials: Trials,
    background: pd.DataFrame,
    pool: pd.DataFrame,
    sizes: Sequence[int],
    ratios: Sequence[float],
    trainings: Sequence[str],
    steps_of: int,
    edge: float | None,
    with_baseline: bool = False,
) -> pd.DataFrame:
    """A frame of table firm_runs, but for the model's name.

    background, pool: tables `contributions`; each firm of `sizes` is a part of that background. ratios: sentences of a
    campaign for each of the firm. With EQUAL_STEPS a firm trains as many steps as one of `steps_of` sentences does at
    that ratio. edge: the share at which a sweep ends; None tries all ratios, and no campaign.
    with_baseline: always train without a campaign too, and try no campaign where that model is at the edge already.
    """
    largest = smaller(background, max(sizes)).reset_index(drop=True)
    own, sent = trials.encode(texts_of(largest)), texts_of(pool)
    part = cache(lambda start: trials.encode(sent[start : start + PART]))

    @cache
    def asked(size: int, epochs: float, voices: int) -> pd.DataFrame:
        campaign = joined([part(start) for start in range(0, max(voices, 1), PART)])
        stream = mixed([own, campaign], [smaller(largest, size).index.to_numpy(), np.arange(voices)], trials.seed)
        return trials.after(stream, batches_of(stream, replace(trials.schedule, epochs=epochs), trials.seed))

    def share(size: int, epochs: float, voices: int) -> float:
        return float(asked(size, epochs, voices)["exact_share"].mean())

    runs = []
    for size, training in progress(list(product(sorted(sizes), trainings)), "firms"):
        epochs = trials.schedule.epochs * (steps_of / size if training == EQUAL_STEPS else 1)
        campaigns = sorted({max(1, round(ratio * size)) for ratio in ratios})
        if edge is None:
            tried = [0, *campaigns]
        elif with_baseline and share(size, epochs, 0) <= edge:
            tried = [0]
        else:
            tried = swept(partial(share, size, epochs), campaigns, edge)
        for voices in sorted({0, *tried}) if with_baseline else tried:
            runs.append(asked(size, epochs, voices).assign(training=training, background_size=size, pool_size=voices))
    return pd.concat(runs, ignore_index=True)
