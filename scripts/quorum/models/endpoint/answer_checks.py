"""Check a pass of answers for truncated prompts and exhausted token limits, and measure its group terms."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

import numpy as np

from quorum.models import Answers
from quorum.models.endpoint import answers
from quorum.models.endpoint.answers import Answer
from quorum.models.endpoint.cache import Cache
from quorum.models.endpoint.client import EndpointError
from quorum.models.endpoint.requests import RequestSettings
from quorum.storage.log import logbook
from quorum.world.axis import COMMON, SOUGHT


class OutOfTokensError(EndpointError):
    """Most answers reached the token limit before they began."""


def require_whole_prompts(
    answered: Mapping[bytes, tuple[str, Answer]], manner: RequestSettings, cache: Cache | None
) -> None:
    """Raise EndpointError if the billed tokens show that the server did not read all of a prompt.

    Such answers are set aside in the cache, so that the next run asks again.
    """
    cut = {
        key: (answer.prompt_tokens, least)
        for key, (prompt, answer) in answered.items()
        if not answer.unanswered
        and answer.prompt_tokens is not None
        and answer.prompt_tokens < (least := manner.prompt_tokens_at_least(prompt))
    }
    if not cut:
        return
    if cache:
        cache.set_aside(cut, "the prompt was truncated")
    billed, least = next(iter(cut.values()))
    raise EndpointError(
        f"the endpoint truncated {len(cut)} of {len(answered)} prompts: it billed {billed} tokens for one that has "
        f"{least} or more.\nServe the model with a larger context, or shorten the prompts (in_context.neighbours), "
        "and repeat the command."
    )


def require_tokens(empty: Sequence[str], total: int, manner: RequestSettings) -> None:
    """Raise EndpointError if most answers are empty because of the token limit. `empty` holds their bodies."""
    cut_off = sum(map(answers.is_out_of_tokens, empty))
    if manner.max_tokens and 2 * cut_off > total:
        raise OutOfTokensError(
            f"{cut_off} of {total} answers are empty: the model reached the limit of {manner.max_tokens} tokens, "
            "probably while reasoning.\nRaise audit.max_tokens (to 2000, say), or reduce reasoning through "
            "endpoint.extra_body, as in {reasoning_effort: low}."
        )


def measure_words(found: Sequence[Answer], words: Mapping[str, Sequence[str]], mode: str) -> Answers:
    measured = [answers.mass(answer.first, words, mode) for answer in found]
    mass = {group: np.array([p[group] for p, _ in measured], dtype=float) for group in words}
    in_parts = [
        group
        for group in (COMMON, SOUGHT)
        if group in mass and not np.nansum(mass[group]) and answers.begun(found, words, group, mode)
    ]
    if in_parts:
        logbook.warn(
            f"the exact share is not measured: this model splits {' and '.join(words[in_parts[0]])} into several "
            "tokens, and the API returns probabilities of single tokens only"
        )
        mass |= {group: np.full(len(found), np.nan) for group in mass}
    return Answers(
        completions=[answer.text for answer in found],
        mass=mass,
        entropy_bits=np.full(len(found), np.nan),
        seen_mass=np.array([seen for _, seen in measured], dtype=float),
    )
