"""The exact share of a model on each probe set."""

from __future__ import annotations

import pandas as pd

from quorum.models.local import LocalModel
from quorum.studies.bargaining.uptake.shared_prompts import ReadPrompts, go_on
from quorum.world import pairs
from quorum.world.axis import COMMON, SOUGHT, Axis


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
