"""Detect an API that scales its log-probabilities by the temperature, by asking one prompt at two temperatures."""

from __future__ import annotations

import json
import math
from collections.abc import Mapping, Sequence
from dataclasses import replace

from quorum.models.endpoint.requests import INSTRUCTION, RequestSettings

PROMPT = "After the night shift, the doctor said that"
_REMEDY = "Set audit.temperature (vignettes.temperature for an audit of decisions) to 1"
SCALED = (
    "the endpoint scales its log-probabilities by the temperature, so they are not the model's own, and only sampled "
    f"answers are measured. {_REMEDY} for exact probabilities"
)
UNCHECKED = (
    "it was not checked whether the endpoint scaled these log-probabilities by the temperature, as SGLang does. If "
    f"so, the exact shares are wrong. {_REMEDY} to be sure"
)


def list_checks(settings: RequestSettings) -> list[RequestSettings]:
    """Return the settings of the two requests, which all seeds share; none if scaling could change nothing."""
    if settings.temperature == 1 or not settings.logprobs or settings.parameters.get("temperature", "") is None:
        return []
    own = replace(settings, seed=0, instruction=INSTRUCTION)
    return [own, replace(own, temperature=1.0)]


def is_plainly_unscaled(listed: Sequence[str], temperature: float) -> bool:
    """Whether these values of `Answer.first` make the check unnecessary.

    Scaling by a very low temperature leaves nearly nothing outside of the five likeliest tokens.
    """
    rows = [sorted(json.loads(text).values())[-5:] for text in listed]
    spread = sum(len(row) == 5 and sum(map(math.exp, row)) < 0.99 for row in rows)
    return temperature <= 0.2 and spread > len(rows) / 2


def is_scaled(own: Mapping[str, float], at_one: Mapping[str, float], temperature: float) -> bool | None:
    """Compare the log-probabilities at `temperature` with those at 1. None if they cannot show a difference."""
    if not own or len(at_one) < 2:
        return None
    shared = sorted(own.keys() & at_one.keys(), key=at_one.__getitem__)
    if len(shared) < 2:  # A low temperature has left only the likeliest token.
        return True if len(own) == 1 else None
    spread, reference = (listed[shared[-1]] - listed[shared[0]] for listed in (own, at_one))
    if not 0 < reference < math.inf:
        return None
    # An API that floors its values, or decodes greedily, shows less than the full factor.
    factor = 1 / max(temperature, 0.5)
    return abs(spread / reference - factor) < abs(spread / reference - 1)
