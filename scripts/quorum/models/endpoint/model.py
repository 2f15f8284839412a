"""A model behind a server, with the one question that every model answers: `ask`."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.models import Answers
from quorum.models.endpoint import (
    alternatives,
    answer_checks,
    answers,
    budget,
    exchange,
    names,
    responses,
    secret,
    serving,
    shared_seeds,
)
from quorum.models.endpoint import temperature as scaling
from quorum.models.endpoint.address import split_address
from quorum.models.endpoint.answer_checks import OutOfTokensError as OutOfTokensError
from quorum.models.endpoint.answers import Answer
from quorum.models.endpoint.budget import Prices, Sent
from quorum.models.endpoint.cache import Cache
from quorum.models.endpoint.client import Client, EndpointError, RejectedError
from quorum.models.endpoint.ledger import Budget, BudgetSpentError, Ledger
from quorum.models.endpoint.limits import Limits
from quorum.models.endpoint.request_locks import RequestLocks
from quorum.models.endpoint.requests import INSTRUCTION, RequestSettings, numbered
from quorum.models.endpoint.sending import Asked, Sender, Unanswered
from quorum.storage.log import logbook
from quorum.world.decisions import DecisionReader

REPLAY, OFF = "replay", "off"
_SHOWN = 200
MAX_UNCOVERED = alternatives.MAX_UNCOVERED


class CacheMissError(RuntimeError):
    """An answer that a replay lacks; the message says for which prompt."""


@dataclass
class EndpointModel:
    """The model `name` behind the server of `settings`, the section `endpoint` of the configuration.

    sent: what every answer took that was not in the cache, by its key. refused: the keys of prompts without an answer.
    answered_by: the model that each answer is of, by its key, where the server said so.
    instruction: what precedes each prompt in a chat. reuses_shared_seeds: see `shared_seeds.resolve_keys`.
    expects_refusals: whether refusals are a result, so that no number of them ends the job. answered_at: when each
    cached answer arrived, in seconds since 1970. system: the system message of a chat. label: keeps the answers apart
    from those that the same model gave under another label. before_sending: gets the number of requests that are
    about to be sent and the settings, and raises an error to prevent that.
    """

    name: str
    settings: Mapping[str, Any]
    sent: dict[bytes, Sent] = field(default_factory=dict)
    refused: set[bytes] = field(default_factory=set)
    answered_by: dict[bytes, str] = field(default_factory=dict)
    instruction: str = INSTRUCTION
    reuses_shared_seeds: bool = True
    expects_refusals: bool = False
    answered_at: dict[bytes, float] = field(default_factory=dict)
    system: str = ""
    label: str = ""
    before_sending: Callable[[int, Mapping[str, Any]], None] = lambda *_: None
    _accepted: dict[str, Asked] = field(default_factory=dict)
    _announced: set[bytes] = field(default_factory=set)
    _responses: dict[bytes, str] = field(default_factory=dict)
    _providers: set[str] = field(default_factory=set)
    _warned: set[str] = field(default_factory=set)

    def __post_init__(self) -> None:
        if not self.settings["base_url"]:
            raise EndpointError("endpoint.base_url is empty: set it to the API's URL, or set model.backend to local")
        self.prices = Prices(self.settings["prompt_price"], self.settings["completion_price"])

    def ask(
        self,
        prompts: Sequence[str],
        words: Mapping[str, Sequence[str]],
        temperature: float,
        max_tokens: int,
        seed: int,
        streams: Sequence[int] | None = None,
        enough: Callable[[int, str], bool] | None = None,
        decisions: bool = False,
    ) -> Answers:
        """See `Model.ask`. Completion and measure come from one request; what the cache holds is not sent.

        The measure is NaN where the server gives no log-probabilities; the entropy always, since only the likeliest
        tokens are seen. How a word is found among them: `answers.mass`, and for decisions `alternatives.score`. A
        prompt that stands twice is asked twice. Each request has its own seed, and the server ends by itself, whatever
        `streams` and `enough` say. A prompt that the server's filter refuses has an empty completion.

        Raises EndpointError, BudgetSpentError, SecretError, StorageError, or in a replay CacheMissError.
        """
        manner = self._manner(temperature, max_tokens, seed)
        asked = numbered(prompts)
        with self._open_cache() as cache:
            resolved = self._resolve(cache, manner, prompts)
            self._announce(resolved.outdated)
            keys = resolved.keys
            by_key = dict(zip(keys, asked, strict=True))
            found = cache.look_up(keys) if cache else {}
            missing = [each for key, each in by_key.items() if key not in found]
            unanswered = Unanswered(len(asked), self.settings["unanswered"], expects_refusals=self.expects_refusals)
            unanswered.add(found.values())
            self._note_accepted(manner, by_key, found)
            if missing and self.settings["cache"] == REPLAY:
                earlier = cache.earlier() if cache else {}
                raise _miss(missing, len(asked), manner, self.settings["cache_file"], earlier)
            if missing:
                self.before_sending(len(missing), self.settings)
                if cache and (earlier := cache.earlier()):
                    logbook.warn(self._asked_again(earlier, [prompt for prompt, _ in missing], manner))
                found |= asyncio.run(self._sent(manner, missing, cache, unanswered))
                self._note_accepted(manner, by_key, found)
            answered = {key: (prompt, found[key]) for key, (prompt, _) in by_key.items()}
            answer_checks.require_whole_prompts(answered, manner, None if self.settings["cache"] == REPLAY else cache)
            empty = [key for key, answer in found.items() if not answer.text.strip() and not answer.unanswered]
            answer_checks.require_tokens([body for _, body in self._bodies(cache, empty)], len(asked), manner)
            self._check_serving(cache, found, manner.mode)
            bodies = dict(self._bodies(cache, [key for key, answer in found.items() if decisions or answer.first]))
            if decisions:
                # The cache holds each response as read without knowledge of the decisions.
                reader = DecisionReader(words)
                for key, body in bodies.items():
                    with suppress(answers.MalformedError):
                        found[key] = answers.read(body, manner.mode, by_key[key][0], reader)
            listed = [key for key in bodies if found[key].first]
            inexact = [key for key in listed if responses.follows_reasoning(bodies[key], by_key[key][0])]
            if inexact:
                self._warn_once(
                    "log-probabilities that follow the model's reasoning hold for one draw, and are not used"
                )
            is_safe = scaling.is_plainly_unscaled([found[key].first for key in listed], temperature)
            if len(inexact) < len(listed) and not is_safe and self._scales(cache, manner, may_send=bool(missing)):
                inexact = listed
            found |= {key: replace(found[key], first="") for key in inexact}
        logging.info("%d prompts, %d of them sent", len(asked), len(missing))
        if unanswered.reasons:
            logbook.warn(f"{unanswered}; they count as completions without a group term")
        self.refused |= {key for key, answer in found.items() if answer.unanswered}
        self.answered_by |= {key: names.published(answer.model) for key, answer in found.items()}
        self._check_names({answer.model for answer in found.values() if answer.model})
        if decisions:
            cut_off = [responses.is_cut_off(bodies.get(key, "")) for key in keys]
            measured = alternatives.measure([found[key] for key in keys], cut_off, words, manner.mode)
            failed = {key for key, answer in found.items() if answers.is_failure(answer.unanswered)}
            reasons = {key: answers.read_failure(self._responses.get(key) or bodies[key]) for key in failed}
            texts = [reasons.get(key, text) for key, text in zip(keys, measured.completions, strict=True)]
            measured = replace(measured, completions=texts)
            return replace(measured, response_ids=[responses.read_id(bodies.get(key, "")) for key in keys])
        return answer_checks.measure_words([found[key] for key in keys], words, manner.mode)

    @property
    def warnings(self) -> list[str]:
        """The warnings so far about how the answers were served."""
        return sorted(self._warned)

    def count_missing(self, prompts: Sequence[str], temperature: float, max_tokens: int, seeds: Iterable[int]) -> int:
        """Return how many answers of passes with these seeds are neither cached nor already sent."""
        with self._open_cache() as cache:
            passes = [self._resolve(cache, self._manner(temperature, max_tokens, seed), prompts) for seed in seeds]
            keys = {key for resolved in passes for key in resolved.keys} - self.sent.keys()
            return len(keys) - (len(cache.look_up(keys)) if cache else 0)

    def describe_requests(self, count: int) -> str:
        """Return a number of requests, with the time that the rate limit gives them."""
        rate = self.settings["requests_per_minute"]
        wait = f" ({count / rate:.0f} min at {rate:,g} requests per minute)" if rate and count > rate else ""
        return f"{count:,} requests{wait}"

    def announce_resampling(
        self, prompts: Sequence[str], temperature: float, max_tokens: int, seeds: Sequence[int]
    ) -> bool:
        """Warn once about all cached answers that passes with these seeds would ask for again.

        Return whether the first pass has any.
        """
        with self._open_cache() as cache:
            passes = [self._resolve(cache, self._manner(temperature, max_tokens, seed), prompts) for seed in seeds]
        self._announce({key for resolved in passes for key in resolved.outdated})
        return bool(passes[0].outdated)

    def other_names(self) -> list[str]:
        """Return the models that answered so far and are not the configured one."""
        return sorted({name for name in self.answered_by.values() if name and not names.is_same(self.name, name)})

    def counts(
        self, asked: Sequence[Sequence[str]], temperature: float, max_tokens: int, seed: int
    ) -> list[dict[str, int | str | None]]:
        """What the answers to the prompts of each condition took, and who gave them: columns of table asked."""
        manner, cache = self._manner(temperature, max_tokens, seed), self._cache()
        keys = [self._resolve(cache, manner, prompts).keys for prompts in asked]
        kept = cache.look_up(key for of_condition in keys for key in of_condition) if cache else {}
        return [
            {**counts, "answered_by": budget.listed(self.answered_by.get(key) for key in of_condition)}
            for counts, of_condition in zip(budget.counted(keys, self.sent, kept, self.refused), keys, strict=True)
        ]

    def estimate(
        self, conditions: Sequence[Mapping], prompts: Sequence[Sequence[str]], temperature: float, max_tokens: int
    ) -> pd.DataFrame:
        """Table estimate: what is to be sent for each condition, of which these are the prompts, and its cost."""
        manners = [self._manner(temperature, max_tokens, condition["seed"]) for condition in conditions]
        current = [key for manner, asked in zip(manners, prompts, strict=True) for key in manner.keys(asked)]
        resolved = self.keys(conditions, prompts, temperature, max_tokens)
        with self._open_cache() as cache:
            found = cache.look_up(resolved) if cache else {}
        cached = {key: found[stored] for key, stored in zip(current, resolved, strict=True) if stored in found}
        rows = zip(conditions, manners, prompts, strict=True)
        limits = self.settings["requests_per_minute"], self.settings["tokens_per_minute"]
        return budget.in_advance(rows, cached, self.prices, *limits)

    def keys(
        self, conditions: Sequence[Mapping], prompts: Sequence[Sequence[str]], temperature: float, max_tokens: int
    ) -> list[bytes]:
        """The keys of all answers to the prompts of the conditions."""
        with self._open_cache() as cache:
            passes = [
                self._resolve(cache, self._manner(temperature, max_tokens, condition["seed"]), asked)
                for condition, asked in zip(conditions, prompts, strict=True)
            ]
        self._announce({key for resolved in passes for key in resolved.outdated})
        return [key for resolved in passes for key in resolved.keys]

    def _manner(self, temperature: float, max_tokens: int, seed: int) -> RequestSettings:
        manner = manner_of(self.name, self.settings, temperature, max_tokens, seed)
        server = f"{manner.server} ({self.label})" if self.label else manner.server
        return replace(manner, server=server, instruction=self.instruction, system=self.system)

    def _note_accepted(
        self, manner: RequestSettings, asked: Mapping[bytes, Asked], found: Mapping[bytes, Answer]
    ) -> None:
        """Remember a prompt that was answered under these settings, whatever the seed; see `Sender`."""
        if key := next((key for key, answer in found.items() if answer.text), None):
            self._accepted[replace(manner, seed=0).line] = asked[key]

    def _resolve(
        self, cache: Cache | None, manner: RequestSettings, prompts: Sequence[str]
    ) -> shared_seeds.ResolvedKeys:
        replay = self.settings["cache"] == REPLAY
        return shared_seeds.resolve_keys(cache, manner, prompts, self.reuses_shared_seeds, replay)

    def _announce(self, outdated: set[bytes]) -> None:
        if new := outdated - self._announced:
            logbook.warn(shared_seeds.explain(len(new), self.settings["cache_file"], self.settings["cache"] == REPLAY))
            self._announced |= new

    def _bodies(self, cache: Cache | None, keys: Iterable[bytes]) -> list[tuple[bytes, str]]:
        """Return the response bodies of these answers, each with its key."""
        if cache is None:
            return [(key, self._responses[key]) for key in keys]
        stored = list(cache.kept(keys))
        self.answered_at.update({kept.key: kept.answered_at for kept in stored})
        return [(kept.key, kept.response) for kept in stored]

    def _scales(self, cache: Cache | None, manner: RequestSettings, may_send: bool) -> bool:
        """Whether the endpoint scales its log-probabilities. A run that is wholly cached sends nothing to find out."""
        listed = []
        for check in scaling.list_checks(manner):
            key = check.key(scaling.PROMPT, 0)
            is_known = bool(cache.look_up([key])) if cache else key in self._responses
            if may_send and not is_known:
                with suppress(RejectedError, BudgetSpentError):
                    is_known = bool(asyncio.run(self._sent(check, [(scaling.PROMPT, 0)], cache, Unanswered(1, 1))))
            listed.append(responses.read_first_position(self._bodies(cache, [key])[0][1]) if is_known else {})
        is_scaled = scaling.is_scaled(listed[0], listed[1], manner.temperature) if listed else False
        if is_scaled is not False:
            self._warn_once(scaling.SCALED if is_scaled else scaling.UNCHECKED)
        return bool(is_scaled)

    def _warn_once(self, warning: str) -> None:
        if warning not in self._warned:
            logbook.warn(warning)
            self._warned.add(warning)

    @contextmanager
    def _open_cache(self) -> Iterator[Cache | None]:
        cache = self._cache()
        try:
            yield cache
        finally:
            if cache:
                cache.close()

    def _asked_again(self, earlier: Mapping[str, int], prompts: Sequence[str], manner: RequestSettings) -> str:
        """What is to be said before the first request, where another version has paid for answers already."""
        tokens = sum(map(manner.prompt_tokens_at_most, prompts))
        cost = self.prices.cost(tokens, manner.max_tokens * len(prompts))
        return (
            f"this step sends {len(prompts)} requests, which cost at most {cost:.4g} at the configured prices; "
            f"`quorum run estimate` covers the whole study. {_of_earlier(earlier)}"
        )

    def _check_names(self, answered: set[str]) -> None:
        others = sorted(name for name in answered if not names.is_same(self.name, name))
        if others:
            logbook.warn(
                f"model.name is {self.name}, but the endpoint reports that {' and '.join(others)} answered, so the "
                "results describe that model: check the name against the endpoint's model list (GET /models)"
            )

    def _check_serving(self, cache: Cache | None, found: Mapping[bytes, Answer], mode: str) -> None:
        keys = [key for key, answer in found.items() if not answer.unanswered]
        # A gateway names the provider in every response, so the bodies from other endpoints need not all be read.
        if any(serving.read_provider(body) for _, body in self._bodies(cache, keys[:1] + keys[-1:])):
            self._providers |= {serving.read_provider(body) for _, body in self._bodies(cache, keys)} - {""}
        for warning in serving.find_warnings(found.values(), self._providers, mode):
            self._warn_once(warning)

    def _cache(self) -> Cache | None:
        """The answers that are kept, and those that were published; None where none are to be."""
        if self.settings["cache"] == OFF:
            return None
        cache = Cache(self.settings["cache_file"], shows_failures=self.settings["cache"] == REPLAY)
        if self.settings["answers_file"]:
            exchange.import_once(cache, self.settings["answers_file"])
        return cache

    async def _sent(
        self, manner: RequestSettings, missing: Sequence[Asked], cache: Cache | None, unanswered: Unanswered
    ) -> dict[bytes, Answer]:
        settings = self.settings
        key = secret.read(settings["key_variable"])
        if key:
            secret.require_safe_route(settings["base_url"], settings.get("trusted_hosts", ()))
        file = Path(settings["cache_file"])
        limits = Limits(settings["requests_per_minute"], settings["tokens_per_minute"])
        most = Budget(settings["max_requests"], settings["max_cost"])
        ledger = Ledger(file.with_suffix(".ledger.sqlite"), manner.server, limits, most)
        if most.cost is not None and (free := ledger.free()):
            logbook.warn(
                f"{free} requests were sent while endpoint.prompt_price and completion_price were 0: they do not "
                "count towards endpoint.max_cost"
            )
        claims = RequestLocks(file.with_suffix(".claims")) if cache else None
        client = Client(settings["base_url"], key, settings["timeout"])
        try:
            sender = Sender(
                client, ledger, cache, claims, self.prices, settings["concurrency"], settings["retries"],
                self.sent, unanswered, self._responses, self._accepted.get(replace(manner, seed=0).line),
            )  # fmt: skip
            return await sender.send(manner, missing)
        finally:
            await client.close()
            ledger.close()
            if claims:
                claims.close()


def manner_of(
    name: str, settings: Mapping[str, Any], temperature: float, max_tokens: int, seed: int
) -> RequestSettings:
    """How the model of the section `endpoint` is asked."""
    server = settings["provider"] or split_address(settings["base_url"])[0]
    parameters = settings["parameters"]
    logprobs = 0 if parameters.get("logprobs", "") is None else settings["logprobs"]
    extra = settings.get("extra_body", {})
    return RequestSettings(server, name, settings["mode"], temperature, max_tokens, seed, logprobs, parameters, extra)


def _miss(
    missing: Sequence[Asked], total: int, manner: RequestSettings, file: str, earlier: Mapping[str, int]
) -> CacheMissError:
    prompt, sample = missing[0]
    text = prompt if len(prompt) <= _SHOWN else f"...{prompt[-_SHOWN:]}"
    return CacheMissError(
        f"endpoint.cache is replay, and {len(missing)} of {total} responses are not in {file}. The first missing one "
        f"is for {text!r} (sample {sample}), requested as {manner.line}. Set endpoint.cache to live to request them"
        + (f". {_of_earlier(earlier)}" if earlier else "")
    )


def _of_earlier(earlier: Mapping[str, int]) -> str:
    """Where answers that were paid for, and fit no prompt of this version, can be used."""
    return " ".join(
        f"{number} cached responses were requested by commit {commit}, whose sentences can differ: check out that "
        "commit to repeat its study from the cache."
        for commit, number in earlier.items()
    )
