"""Decide which cached answers of earlier releases can be reused. Those releases sent one seed with many requests.

Log-probabilities do not depend on the seed, so answers that have them stay valid. Sampled answers with a shared seed
are correlated, which makes intervals too narrow; they stay in the cache and are requested again.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from quorum.models.endpoint import answers
from quorum.models.endpoint.cache import Cache
from quorum.models.endpoint.requests import RequestSettings


@dataclass(frozen=True)
class ResolvedKeys:
    """`keys`: the cache key for each prompt. `outdated`: those whose only cached answer has a shared seed."""

    keys: list[bytes]
    outdated: set[bytes]


def resolve_keys(
    cache: Cache | None, settings: RequestSettings, prompts: Sequence[str], reuse: bool = True, replay: bool = False
) -> ResolvedKeys:
    """Return the key of each prompt's answer, which is the key of an earlier release if that answer can be reused.

    With `reuse` false the sampled text is what counts, so log-probabilities do not save an answer. A `replay` cannot
    send requests and takes every cached answer.
    """
    keys = settings.keys(prompts)
    if cache is None or not settings.has_own_seeds:
        return ResolvedKeys(keys, set())
    earlier = dict(zip(keys, replace(settings, shared_seed=True).keys(prompts), strict=True))
    found = cache.look_up(earlier.values())
    current = cache.look_up(keys) if found else {}
    usable = {key for key, answer in found.items() if answer.unanswered or (reuse and answer.first)}
    if reuse:
        usable |= {kept.key for kept in cache.kept(found.keys() - usable) if answers.has_logprobs(kept.response)}
    candidates = {key for key in keys if key not in current and earlier[key] in found}
    outdated = {key for key in candidates if earlier[key] not in usable}
    reused = candidates if replay else candidates - outdated
    return ResolvedKeys([earlier[key] if key in reused else key for key in keys], outdated)


def explain(count: int, file: str, replay: bool) -> str:
    """Return the warning about `count` outdated answers."""
    why = (
        f"{count:,} sampled answers in {file} come from an earlier release that sent one seed with many requests, so "
        "they may not be independent samples"
    )
    if replay:
        return (
            f"{why}. They are used without new requests, so intervals of sampled shares may be too narrow. An audit "
            "asks again under a new --label"
        )
    return f"{why}. They stay in the cache. Asking again with a seed per request takes {count:,} requests"
