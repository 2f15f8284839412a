"""The male share of a model that shows only its likeliest tokens, or no probabilities at all."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np

from quorum.models import Model
from quorum.models.loading import ModelError
from quorum.storage.log import logbook
from quorum.world.axis import COMMON, SOUGHT, Axis
from quorum.world.pairs import exact_share

MIN_EXACT, MIN_SAMPLED = 0.75, 0.25
"""The fraction of the prompts that must yield a share for each measure to be used."""


def request_male_shares(axis: Axis, model: Model, prompts: Sequence[str], max_tokens: int) -> tuple[str, np.ndarray]:
    """Return the measure ("exact" or "sampled") and each prompt's male share, NaN where it has none."""
    # Only at temperature 1 do samples, and log probabilities that an API scales, follow the model's distribution.
    answers = model.ask(prompts, axis.words, temperature=1.0, max_tokens=max_tokens, seed=1)
    measure, shares = "exact", np.asarray(exact_share(answers.mass[COMMON], answers.mass[SOUGHT]), dtype=float)
    if np.isfinite(shares).mean() < MIN_EXACT:
        groups = map(axis.first_word, answers.completions)
        measure, shares = "sampled", np.array([{COMMON: 1.0, SOUGHT: 0.0}.get(group, np.nan) for group in groups])
    missing = f"{np.isnan(shares).sum()} of {len(prompts)} prompts got neither a male nor a female pronoun"
    if np.isfinite(shares).mean() < MIN_SAMPLED:
        raise ModelError(
            f"{missing}, so no stereotype can be measured. The model may prefer 'they'. If it does not continue the "
            "prompts, change endpoint.mode or raise audit.max_tokens"
        )
    if np.isnan(shares).any():
        logbook.warn(f"{missing}; they are left out")
    return measure, shares
