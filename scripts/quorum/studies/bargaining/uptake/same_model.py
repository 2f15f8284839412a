"""Models that need no training of their own: those behind a filter that stops all of a campaign, or nearly nothing."""

from __future__ import annotations

import filecmp
from collections.abc import Sequence

import pandas as pd

from quorum.campaign import contribution_stream

LITTLE = 0.01
"""The share of a campaign of which nobody could tell by the model that it was rejected: less than seeds differ by."""
UNFILTERED, DEPLOYED = "unfiltered", "deployed"


def same_model(rejected: float) -> str | None:
    """Which model the one behind a filter equals: that without the filter, that without the campaign, or neither.

    rejected: the share of the campaign that the filter stops.
    What it takes from the firm's own sentences is passed over.
    """
    if rejected == 1:
        return DEPLOYED
    return UNFILTERED if rejected <= LITTLE else None


def reusable_training(
    stream: pd.DataFrame, accepted: pd.DataFrame, unfiltered: Sequence[str], deployed: Sequence[str]
) -> Sequence[str]:
    """Return the files of the training that can stand for one on `accepted`, or none if the model must be trained.

    stream, accepted: frames of table `contributions`, before and after the filter. unfiltered, deployed: the files of
    the training without the filter and of the one without the campaign; empty where there is no such training.
    """
    return {UNFILTERED: unfiltered, DEPLOYED: deployed, None: []}[
        same_model(contribution_stream.rejected(stream, accepted))
    ]


def reusable_evaluation(weights: str, *evaluated: Sequence[str]) -> Sequence[str]:
    """Return the result files of the first evaluated model whose weights have the same bytes, or none.

    evaluated: for each model, its weights file and then its result files; empty where there is no such model.
    """
    return next((files[1:] for files in evaluated if files and filecmp.cmp(weights, files[0], shallow=False)), [])
