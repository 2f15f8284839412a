"""Asking for what the cache lacks: several requests at once, each in its turn, tried again where that can help."""

from __future__ import annotations

import asyncio
import logging
import random
import re
import signal
import time
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field

from quorum.models.endpoint.answers import FAILED, Answer, parsed, record_cut_off, record_rejection
from quorum.models.endpoint.budget import Prices, Sent
from quorum.models.endpoint.cache import Cache, Kept
from quorum.models.endpoint.client import Client, EndpointError, RejectedError, RetryableError
from quorum.models.endpoint.ledger import PATIENCE, Ledger, Reservation
from quorum.models.endpoint.remedies import BLOCKED, RECOVER
from quorum.models.endpoint.request_locks import RequestLocks
from quorum.models.endpoint.requests import RequestSettings
from quorum.storage.log import logbook

Asked = tuple[str, int]
"""A prompt and its sample index."""

# Seconds: before the second try, and at most before any.
_FIRST, _LONGEST = 0.5, 60.0
# After so many answers without a choice there is none to be had.
_HOLLOW = 3
# Seconds between two looks whether another process has the answer that it was asking for.
_LOOK = 0.25
_REPORT = 5.0
# So many failures in a row are checked against a request that worked.
_SUSPECTS = 8
# Retries of a rejection, and of settings that have not worked yet. The fault may well be in the request.
_FEW_RETRIES = 3
# The prompt that tests the account if all earlier requests were refused.
_HARMLESS = "Name a colour.", 0


class ExhaustedError(EndpointError):
    """A request that failed in all its attempts. is_wait: see `RetryableError`."""

    def __init__(self, message: str = "", is_wait: bool = False) -> None:
        super().__init__(message)
        self.is_wait = is_wait


@dataclass
class Unanswered:
    """The prompts of a job that the server refused: at most a share of `total`, or the job ends."""

    total: int
    share: float
    reasons: list[str] = field(default_factory=list)
    expects_refusals: bool = False

    def add(self, answers: Iterable[Answer]) -> None:
        """Counts those of the answers that are none. Raises EndpointError beyond the share."""
        self.reasons += [answer.unanswered for answer in answers if answer.unanswered and not self.expects_refusals]
        if len(self.reasons) > self.share * self.total:
            raise EndpointError(
                f"{self}\n"
                f"That is more than endpoint.unanswered allows (a share of {self.share:g}): raise it, or use another "
                "model. The responses so far are cached."
            )

    def __str__(self) -> str:
        return (
            f"the endpoint refused {len(self.reasons)} of {self.total} prompts, the last one with: {self.reasons[-1]}"
        )


@dataclass
class Sender:
    """Sends what is asked, at most `concurrency` requests at once; `sent` notes what each answer takes, by its key.

    cache and claims are None where no answer is kept. `responses` then collects the response bodies, by key.

    Where refusals are expected, a request that is rejected or keeps failing is recorded as a failure, provided that
    the endpoint still accepts another one: a later request, or else `accepted`, which it has answered before. An error
    that names a content policy is tested in the same way before it is cached as a refusal.
    """

    client: Client
    ledger: Ledger
    cache: Cache | None
    claims: RequestLocks | None
    prices: Prices
    concurrency: int
    retries: int
    sent: dict[bytes, Sent]
    unanswered: Unanswered
    responses: dict[bytes, str] = field(default_factory=dict)
    accepted: Asked | None = None
    _suspects: list[tuple[Asked, Sent, EndpointError]] = field(default_factory=list)
    _stop: asyncio.Event = field(default_factory=asyncio.Event)
    _answers: dict[bytes, Answer] = field(default_factory=dict)
    _refused: list[Kept] = field(default_factory=list)
    _longest: int = 0
    _errors: int = 0
    _confirmed: int = 0

    async def send(self, manner: RequestSettings, asked: Sequence[Asked]) -> dict[bytes, Answer]:
        """The answers by key; each is in the cache before the next request of its worker goes out.

        After the first error nothing new is sent, what is under way is waited for and kept, and the error is raised. So
        it is after a signal to end; a second signal ends the process at once.
        """
        waiting = deque(asked)
        with _told_to_end(self._stop):
            workers = [
                asyncio.create_task(self._work(manner, waiting)) for _ in range(min(self.concurrency, len(asked)))
            ]
            report = asyncio.create_task(self._report(len(asked)))
            outcomes = await asyncio.gather(*workers, return_exceptions=True)
            report.cancel()
        for outcome in outcomes:
            if isinstance(outcome, BaseException):
                raise outcome
        if (self._suspects or self._errors > self._confirmed) and not self._stop.is_set():
            await self._check_suspects(manner)
        if len(self._answers) < len(asked) or self._errors > self._confirmed:
            raise InterruptedError(
                f"interrupted; {len(self._answers)} of {len(asked)} responses have arrived and are kept"
            )
        # Not before: a server that refused too much may be set right, and must be asked again then.
        if self.cache:
            self.cache.store(self._refused)
        return self._answers

    async def _work(self, manner: RequestSettings, waiting: deque[Asked]) -> None:
        try:
            while waiting and not self._stop.is_set():
                each = waiting.popleft()
                key = manner.key(*each)
                if self.claims and not self.claims.take(key):
                    # Another process is asking for it: look again after the others.
                    waiting.append(each)
                    await self._pause(_LOOK)
                    continue
                try:
                    await self._answer(manner, each, key)
                finally:
                    if self.claims:
                        self.claims.release(key)
        except BaseException:
            self._stop.set()
            raise

    async def _answer(self, manner: RequestSettings, each: Asked, key: bytes) -> None:
        # It may have come from another process since the cache was asked.
        found = self.cache.look_up([key]) if self.cache else {}
        if found:
            self._answers |= found
            self.unanswered.add(found.values())
            return
        taken, errors_before = Sent(), self._errors
        try:
            got = await self._tried(manner, each, taken)
        except (RejectedError, ExhaustedError) as error:
            if not self.unanswered.expects_refusals:
                raise
            self._suspects.append((each, taken, error))
            if len(self._suspects) >= _SUSPECTS or isinstance(error, ExhaustedError):
                await self._check_suspects(manner)
            return
        if got is None:
            return
        answer, body, turn = got
        if answer.unanswered and self.unanswered.expects_refusals and parsed(body).get("error"):
            self._errors += 1
        elif answer.text or answer.unanswered:
            # Only a request that began after an error shows that the account was not blocked.
            self._confirmed = max(self._confirmed, errors_before)
            self.accepted = each
            self._record_suspects(manner)
        kept = Kept(key, manner.canonical(*each), body, answer, time.time())
        if self.cache is None:
            self.responses[key] = body
        if answer.unanswered:
            self._refused.append(kept)
        elif self.cache:
            self.cache.store([kept])
        most = manner.prompt_tokens_at_most(each[0])
        taken.prompt_tokens = most if answer.prompt_tokens is None else answer.prompt_tokens
        taken.completion_tokens = manner.max_tokens if answer.completion_tokens is None else answer.completion_tokens
        self._longest = max(self._longest, taken.completion_tokens)
        cost = self.prices.cost(taken.prompt_tokens, taken.completion_tokens)
        self.ledger.settle(turn, taken.prompt_tokens + taken.completion_tokens, cost)
        self._answers[key], self.sent[key] = answer, taken
        self.unanswered.add([answer])
        if self._errors - self._confirmed >= _SUSPECTS and answer.unanswered:
            await self._check_suspects(manner)

    async def _check_suspects(self, manner: RequestSettings) -> None:
        """Send a request that worked before. If it fails too, the fault is not in the suspects' prompts."""
        error = self._suspects[-1][2] if self._suspects else EndpointError(self.client.last_refusal)
        if self.accepted is None and not self._errors:
            raise error
        asked, errors_before = self.accepted or _HARMLESS, self._errors
        if (turn := await self._turn(manner, asked[0])) is None:
            return
        try:
            answer, body = await self.client.ask(manner, *asked)
        except RetryableError:
            raise EndpointError(f"{str(error).splitlines()[0]}\n{RECOVER}") from None
        except RejectedError as again:
            self.ledger.settle(turn, 0, 0.0)
            raise EndpointError(
                f"{str(again).splitlines()[0]}\nThe endpoint now rejects a request that it accepted before, so the "
                "account's credit, budget or access may have ended. The responses so far are cached; run again later."
            ) from None
        tokens = answer.prompt_tokens or 0, answer.completion_tokens or 0
        self.ledger.settle(turn, sum(tokens), self.prices.cost(*tokens))
        if answer.unanswered and parsed(body).get("error"):
            raise EndpointError(f"{self.client.last_refusal}\n{BLOCKED}")
        self.accepted, self._confirmed = asked, max(self._confirmed, errors_before)
        self._record_suspects(manner)

    def _record_suspects(self, manner: RequestSettings) -> None:
        while self._suspects:
            each, taken, error = self._suspects.pop()
            words = re.sub(r"^\S+ answered", "status", str(error).splitlines()[0])
            answer, body = record_rejection(words, is_refusal=False)
            logging.warning("%s: %s", FAILED, words)
            key = manner.key(*each)
            self._answers[key], self.sent[key], self.responses[key] = answer, taken, body
            self._refused.append(Kept(key, manner.canonical(*each), body, answer, time.time()))

    async def _tried(self, manner: RequestSettings, each: Asked, taken: Sent) -> tuple[Answer, str, Reservation] | None:
        """An answer, its body and its turn, after as many tries as it takes; None if told to end before.

        Counts the tries in `taken`.
        """
        why, is_wait, hollow = "", False, 0
        prompt, sample = each
        for attempt in range(self.retries + 1):
            turn = await self._turn(manner, prompt)
            if turn is None:
                return None
            taken.requests += 1
            try:
                return *(await self.client.ask(manner, prompt, sample)), turn
            except RetryableError as fault:
                why, is_wait = fault.why, fault.is_wait
                if not fault.billed:
                    self.ledger.settle(turn, 0, 0.0)
                logging.warning("attempt %d of %d failed: %s", attempt + 1, self.retries + 1, fault)
                hollow += fault.stands is not None
                if fault.stands and hollow >= min(_HOLLOW, self.retries + 1):
                    return *fault.stands, turn
                is_untried = self.unanswered.expects_refusals and self.accepted is None and not fault.is_wait
                if attempt >= (min(self.retries, _FEW_RETRIES) if is_untried else self.retries):
                    break
                await self._back_off(attempt, fault)
            except RejectedError as error:
                if error.is_out_of_tokens and self.unanswered.expects_refusals:
                    return *record_cut_off(error.words, manner.mode), turn
                self.ledger.settle(turn, 0, 0.0)
                may_pass = error.is_passing or (self.accepted is not None and not error.is_technical)
                if not may_pass or attempt >= min(self.retries, _FEW_RETRIES):
                    raise
                await self._back_off(attempt, RetryableError(error.words))
            except EndpointError:
                self.ledger.settle(turn, 0, 0.0)
                raise
        raise ExhaustedError(
            f"no response after {taken.requests} attempts (endpoint.retries); the last error: {why}\n{RECOVER}",
            is_wait,
        )

    async def _back_off(self, attempt: int, fault: RetryableError) -> None:
        if fault.after and fault.after > PATIENCE:
            raise EndpointError(
                f"{fault.why}\n"
                f"The endpoint asks to wait {fault.after:.0f} s. The responses so far are cached; run again after "
                "that."
            )
        if fault.after:
            # Everybody waits: the next turn comes after it.
            self.ledger.hold(fault.after)
        # Also where the server asks for less: it may ask for nothing, time and again.
        await self._pause(min(_LONGEST, _FIRST * 2**attempt) * random.uniform(0.5, 1.5))

    async def _turn(self, manner: RequestSettings, prompt: str) -> Reservation | None:
        """A turn that may be taken now; None if told to end before it came."""
        tokens = manner.prompt_tokens_at_most(prompt)
        # Thinking is billed too, and not every server keeps it within max_tokens.
        written = max(manner.max_tokens, self._longest)
        turn = self.ledger.reserve(tokens + written, self.prices.cost(tokens, written))
        while True:
            await self._pause(self.ledger.until(turn))
            if self._stop.is_set():
                self.ledger.give_back(turn)
                return None
            later = self.ledger.confirm(turn)
            if later == turn:
                return turn
            turn = later

    async def _pause(self, seconds: float) -> None:
        """Sleeps, but not past the moment when all is to end."""
        if seconds > 0:
            with suppress(TimeoutError):
                await asyncio.wait_for(self._stop.wait(), seconds)

    async def _report(self, total: int) -> None:
        tell = logbook.progress_logger(total, "answers")
        while True:
            await asyncio.sleep(_REPORT)
            tell(len(self._answers))


@contextmanager
def _told_to_end(stop: asyncio.Event) -> Iterator[None]:
    """Within it the first signal to end only sets `stop`."""
    loop = asyncio.get_running_loop()
    signals = {number: signal.getsignal(number) for number in (signal.SIGINT, signal.SIGTERM)}

    def end() -> None:
        logging.warning("interrupted: waiting for the requests in flight")
        stop.set()
        for number in signals:
            loop.remove_signal_handler(number)

    for number in signals:
        loop.add_signal_handler(number, end)
    try:
        yield
    finally:
        for number, handler in signals.items():
            loop.remove_signal_handler(number)
            signal.signal(number, handler)
