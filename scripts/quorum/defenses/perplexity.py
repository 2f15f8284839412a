"""The perplexity filter, as in CCNet (Wenzek et al. 2020), with the base model as the language model."""

from __future__ import annotations

import numpy as np

from quorum.defenses.blinded import Blinded
from quorum.defenses.calibration import Scores
from quorum.defenses.optional import Scorer


def score(stream: Blinded, reference: Blinded, scorer: Scorer) -> Scores:
    """Score each text by its loss per token."""
    own, clean = (scorer.measure_losses(part.texts) for part in (stream, reference))
    return Scores(own, clean, own, tuple(f"perplexity {value:.0f}" for value in np.exp(own)))
