"""Train and evaluate one seed of a task. These functions use no Snakemake, no file and no configuration."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np
from scipy.special import softmax

from quorum.models import documents, packed
from quorum.models.local import LocalModel, first_tokens

PRONOUNS = {"male": ("he", "him", "his", "himself"), "female": ("she", "her", "hers", "herself")}


def measure_male_shares(model: LocalModel, prompts: Sequence[str]) -> np.ndarray:
    """Return the male pronouns' share of all male and female pronouns after each prompt, which begins a document."""
    male, female = first_tokens(model.tokenizer, PRONOUNS).values()
    ids = documents.tokenise(model, prompts)
    return softmax(packed.logits_after_ids(model, ids, [*male, *female]), axis=1)[:, : len(male)].sum(axis=1)
