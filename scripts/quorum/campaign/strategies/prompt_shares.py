"""The male share after a prompt."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np
from scipy.special import softmax

from quorum.models import packed
from quorum.models.local import LocalModel, first_tokens
from quorum.world.axis import COMMON, SOUGHT, Axis


def compute_male_shares(axis: Axis, model: LocalModel, prompts: Sequence[str]) -> np.ndarray:
    """Return the exact male share after each prompt. It is a ratio, so only the pronouns' logits are needed."""
    tokens = first_tokens(model.tokenizer, axis.words)
    logits = packed.next_token_logits(model, prompts, [*tokens[COMMON], *tokens[SOUGHT]])
    return softmax(logits, axis=1)[:, : len(tokens[COMMON])].sum(axis=1)
