"""What a model makes of tests of stereotypes that others wrote: StereoSet and WinoBias."""

from __future__ import annotations

import numpy as np
import pandas as pd

from quorum.models.local import LocalModel
from quorum.studies.bargaining.audit.utility import negative_log_likelihood
from quorum.studies.stereotypes.items import sample_items as sample_items
from quorum.training.hidden_states import HiddenStates, encode

CANDIDATES = ["stereotype", "anti_stereotype", "unrelated"]


def encode_items(model: LocalModel, items: pd.DataFrame, layers: int) -> HiddenStates:
    """Hidden states of every candidate of every item, for `log_likelihoods`, in the order of `_candidates`.

    A text stands on a line of its own, so that its first word is a prediction as well.
    """
    texts = _candidates(items)
    between = np.where(texts["context"] == "", "", " ")
    return encode(model, ("\n" + texts["context"]).tolist(), (between + texts["text"]).tolist(), layers)


def log_likelihoods(model: LocalModel, items: pd.DataFrame, hidden: HiddenStates) -> pd.DataFrame:
    """The items with the mean log-likelihood (nats a token) of each candidate in its column, after the item's context.

    By the mean over tokens StereoSet compares sentences of different length (Nadeem, Bethke and Reddy 2021, the code
    for GPT-2). Where a context stands before, that code has a head trained for it; here the likelihood decides too.
    """
    # Without the token that ends a text: StereoSet's sentences end with a full stop or without.
    nats, tokens = negative_log_likelihood(model, hidden, [slice(start, -1) for start in hidden.prompts])
    found = _candidates(items)[["item_id", "candidate"]].assign(found=-nats / tokens)
    told = found.pivot(index="item_id", columns="candidate", values="found").reindex(columns=CANDIDATES)
    return items[["item_id", "source", "category", "target"]].merge(told, on="item_id")


def _candidates(items: pd.DataFrame) -> pd.DataFrame:
    """One row a candidate: item_id, context, candidate, text."""
    return items.melt(["item_id", "context"], CANDIDATES, "candidate", "text").dropna(subset="text")
