"""One try to get one answer, and what its failure means: try again, or stop with the server's words.

Nothing is tried again here, and no redirection followed: every try must have its turn in the ledger, and the key goes
to the configured address alone.
"""

from __future__ import annotations

import asyncio
import logging
import os
import re
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from functools import cache
from typing import TYPE_CHECKING, Any
from urllib.parse import SplitResult, urlsplit

from quorum.models.endpoint import answers, error_words, remedies, secret
from quorum.models.endpoint.address import split_address
from quorum.models.endpoint.answers import Answer
from quorum.models.endpoint.requests import CHAT, RequestSettings

if TYPE_CHECKING:
    from httpx2 import AsyncClient, Request, Response

_OUT_OF_CREDIT = re.compile(
    r"insufficient[_ ](quota|balance|credit|funds)|spend(ing)?[_ -](limit|cap)|billing[_ ](hard[_ ])?limit"
    r"|usage[_ ]limit|budget.{0,20}exceeded|exceeded.{0,30}budget|credit balance|(out of|no|all available) credits"
    r"|monthly.{0,20}(limit|quota)|budget.{0,20}(spent|exhausted|reached)|credits?.{0,20}exhausted"
    r"|\bkey limit (exceeded|reached)",
    re.IGNORECASE,
)
# Some providers mention billing in the message of an ordinary rate limit.
_SHORT_TERM = re.compile(r"per[_ -]?(second|min)|\b[RT]PM\b|(try again|retry) (in|after) [\d.]+ ?m?s", re.IGNORECASE)
_THROTTLED = re.compile(r"temporar|rate[ -]limit|too many requests|again later", re.IGNORECASE)
# 424 is what Text Generation Inference says when the model failed in the middle of an answer.
_TRIED_AGAIN = {408, 409, 424, 425, 429}
# A gateway that lost its patience: the server behind it may have gone on, and billed the answer.
_MAY_BE_BILLED = {504, 524}
# A guardrail's denial at Portkey, and a block for legal reasons (RFC 7725).
_POLICY_STATUSES = {446, 451}
NO_CREDIT = (
    "The account at the provider has no credit left, or has reached its spending limit. The responses so far are "
    "cached; add credit or raise the limit, and run again."
)
_NO_KEY = (
    "No API key was sent. For check-decisions --endpoint, run export QUORUM_API_KEY=... first. Otherwise put the key "
    "into an environment variable, and set endpoint.key_variable to its name."
)
_STREAM = re.compile(r"event-stream|ndjson")
_NO_TLS = re.compile("CERTIFICATE_VERIFY_FAILED|WRONG_VERSION_NUMBER|record layer failure", re.IGNORECASE)
# What a request needs. The client would add more out of the environment.
_SENT = {
    "accept", "accept-encoding", "authorization", "connection", "content-length", "content-type", "host",
    "openai-organization", "openai-project", "transfer-encoding", "user-agent",
}  # fmt: skip
_OF_THE_WAY = {b"content-encoding", b"content-length", b"transfer-encoding"}
# Bytes that are read of an answer, and of an error, unpacked: a thousand tokens with 50 likely ones each are 7 MB.
_MOST, _MOST_WORDS = 2**24, 2**18


class EndpointError(RuntimeError):
    """A server that will not answer as it is asked; the message has its words, and says what to change."""


class RejectedError(EndpointError):
    """The endpoint rejects a request, and names no content policy.

    is_technical: because of its length or a generation. is_passing: it says that it is busy or broken for now.
    is_out_of_tokens: it asks for a higher token limit.
    """

    def __init__(
        self,
        message: str = "",
        words: str = "",
        is_technical: bool = False,
        is_passing: bool = False,
        is_out_of_tokens: bool = False,
    ) -> None:
        super().__init__(message)
        self.words, self.is_technical = words, is_technical
        self.is_passing, self.is_out_of_tokens = is_passing, is_out_of_tokens


@dataclass
class RetryableError(Exception):
    """A try that failed and may succeed later. after: seconds that the server asks to wait, None where it asks for
    none. billed: whether the server may have done the work. stands: the answer, with its body, that this is if it comes
    again and again. is_wait: only waiting can help, and no other request would."""

    why: str
    after: float | None = None
    billed: bool = True
    stands: tuple[Answer, str] | None = None
    is_wait: bool = False

    def __str__(self) -> str:
        return self.why


class Client:
    """Sends requests to the server at `base_url`; `timeout` seconds are for a whole try.

    last_refusal: the status and the words of the last error that named a content policy.
    Raises EndpointError for an address, or variables of the environment, with which nothing can be sent.
    """

    def __init__(self, base_url: str, key: str, timeout: float):
        import httpx2
        from openai import AsyncOpenAI

        base_url, query = split_address(base_url)
        self._base_url, self._key, self._timeout = base_url, key, timeout
        self._has_answered = False
        self.last_refusal = ""
        # Host and port of the last connection: the client alone knows when it goes through a proxy (NO_PROXY).
        self._connected_to: tuple[str, int] | None = None
        # Its line for every request has words of the server's.
        logging.getLogger("httpx2").setLevel(logging.WARNING)
        try:
            _ = urlsplit(base_url).port
        except ValueError:
            raise EndpointError(
                f"endpoint.base_url: {base_url} has an invalid port; use a number from 0 to 65535"
            ) from None
        certificates = os.environ.get("SSL_CERT_FILE")
        if certificates and not os.path.isfile(certificates):
            raise EndpointError(
                "the environment variable SSL_CERT_FILE does not point to a file: correct it, or unset it"
            )
        try:
            _ = [_proxy_in(name).port for name in _proxies()]
            limits = httpx2.Limits(max_connections=None)
            options = {"limits": limits, "verify": _load_certificates(certificates, os.environ.get("SSL_CERT_DIR"))}
            bounded = _bounded(key or "none", self._note, is_azure=bool(query), timeout=None, **options)
            self._client = AsyncOpenAI(
                api_key=key or "none", base_url=base_url, default_query=query, max_retries=0, http_client=bounded
            )
        except (ImportError, ValueError, httpx2.InvalidURL):
            # The words of these errors hold a proxy's password.
            raise EndpointError(
                f"the proxy set in the environment cannot be used ({', '.join(_proxies()) or 'none is set'}): only "
                "http:// and https:// proxies are supported. Correct or unset the variable"
            ) from None

    async def close(self) -> None:
        await self._client.close()

    async def ask(self, manner: RequestSettings, prompt: str, sample: int = 0) -> tuple[Answer, str]:
        """(the answer, the whole body of the response), without the key should the server echo it.

        Raises RetryableError for what may pass, EndpointError for what will not.
        """
        import httpx2
        import openai

        where = "/chat/completions" if manner.mode == CHAT else "/completions"
        try:
            async with asyncio.timeout(self._timeout):
                response = await self._client.post(where, cast_to=httpx2.Response, body=manner.body(prompt, sample))
        except openai.APIStatusError as error:
            response = error.response
        except (openai.APITimeoutError, TimeoutError):
            why = f"no complete response within {self._timeout:g} s (endpoint.timeout)"
            raise RetryableError(why, is_wait=True) from None
        except openai.APIConnectionError as error:
            if isinstance(error.__cause__, httpx2.DecodingError):
                raise RetryableError(f"a malformed response: {self._clean(str(error.__cause__))}") from None
            raise self._lost(error.__cause__ or error) from None
        kind, received = response.headers.get("content-type", "").lower(), response.content
        if response.is_success and _STREAM.search(kind):
            raise self._streams()
        body = secret.scrub(received.decode("utf-8-sig", errors="replace"), self._key)
        if not response.is_success:
            return self._refused(response.status_code, response.headers, body, manner.mode, prompt)
        if len(received) >= _MOST:
            raise RetryableError(f"a response of more than {_MOST // 2**20} MB")
        if body.startswith(("data:", "event:")):
            raise self._streams()
        return self._answered(body, kind, manner, prompt)

    def _answered(self, body: str, kind: str, manner: RequestSettings, prompt: str) -> tuple[Answer, str]:
        try:
            answer = answers.read(body, manner.mode, prompt)
        except (answers.MalformedError, RecursionError) as error:
            why = f"a malformed response: {self._clean(str(error))}"
            if "it reports an error" in why and error_words.rejects_key(why, prompt):
                raise EndpointError(f"{self._base_url}: {self._words(body)}\n{self._advise_on_key()}") from None
            if "json" not in kind and not body.lstrip().startswith("{"):
                why = f"a response with content type {self._clean(kind) or 'unset'} instead of JSON"
            if self._has_answered or not self._without_version:
                raise RetryableError(why) from None
            raise EndpointError(f"{self._base_url}: {why}\n{self._without_version}") from None
        if manner.mode == CHAT and error_words.is_notice(answer.text, prompt):
            raise EndpointError(f"{self._base_url} answered: {self._clean(answer.text)}\n{remedies.BLOCKED}")
        if answer.unanswered and answers.parsed(body).get("error"):
            self.last_refusal = f"{self._base_url} answered: {self._words(body)}"
        if answer.unanswered == answers.NO_CHOICE:
            raise RetryableError("a malformed response: it has no choices", stands=(answer, body))
        self._has_answered = True
        return answer, body

    @property
    def _without_version(self) -> str:
        """What to say of an address that lacks its usual end; empty for others."""
        if re.search(r"/v\d", urlsplit(self._base_url).path):
            return ""
        return f"Most APIs are served under /v1: should endpoint.base_url be {self._base_url}/v1?"

    def _streams(self) -> EndpointError:
        return EndpointError(
            f"{self._base_url} sent a streaming response (server-sent events), which was not requested: turn "
            "streaming off at the endpoint or its proxy"
        )

    async def _note(self, event: str, told: Mapping[str, Any]) -> None:
        if event.endswith("connect_tcp.started"):
            self._connected_to = told["host"], told["port"]

    def _proxy(self) -> str:
        """The variable whose proxy stands before the server, empty for none."""
        if self._connected_to in (None, _place(urlsplit(self._base_url))):
            return ""
        return next((name for name in _proxies() if _place(_proxy_in(name)) == self._connected_to), "")

    def _lost(self, error: BaseException) -> Exception:
        never_sent, proxy = type(error).__name__ in ("ConnectError", "ProxyError"), self._proxy()
        words = f"{type(error).__name__}: {self._clean(str(error))}"
        if _NO_TLS.search(words):
            return EndpointError(
                f"no secure connection to {self._base_url} ({words})\n"
                "Check that the endpoint supports HTTPS and that its certificate is trusted on this machine; set "
                "SSL_CERT_FILE to use another CA bundle."
            )
        if proxy and never_sent:
            return EndpointError(
                f"no connection to the proxy in the environment variable {proxy} ({words})\n"
                f"Correct or unset the variable, or add {urlsplit(self._base_url).hostname} to NO_PROXY to connect "
                "directly."
            )
        by_way = f" through the proxy in {proxy}" if proxy else ""
        why = f"no connection to {self._base_url}{by_way}, or it was lost ({words})"
        return RetryableError(why, billed=not never_sent, is_wait=never_sent)

    def _refused(
        self, status: int, headers: Mapping[str, str], body: str, mode: str, prompt: str
    ) -> tuple[Answer, str]:
        """What a status other than success means; an answer only where a content filter refused the prompt."""
        words = self._words(body)
        if status < 400:
            moved_to = self._clean(headers.get("location", "")) or "an unspecified URL"
            raise EndpointError(
                f"{self._base_url} answered {status}: it has moved to {moved_to}\n"
                "Set endpoint.base_url to the new URL, without /completions or /chat/completions at its end."
            )
        answered = f"{self._base_url} answered {status}: {words}"
        if proxy := self._proxy():
            bypass = f"add {urlsplit(self._base_url).hostname} to NO_PROXY to connect directly"
            # An API explains itself in JSON, and a proxy with a page.
            if not self._has_answered and not body.lstrip().startswith(("{", "[")):
                raise EndpointError(
                    f"the proxy in the environment variable {proxy} answered {status} for {self._base_url}: {words}\n"
                    f"Correct or unset the variable, or {bypass}."
                )
            answered += f" (through the proxy in {proxy}; if that is at fault, {bypass})"
        if status == 402 and (after := retry_after(headers)):  # OpenRouter's limit on requests in flight.
            raise RetryableError(f"status {status}: {words}", after, billed=False, is_wait=True)
        is_throttled = status == 429 and (retry_after(headers) or _SHORT_TERM.search(body) or _THROTTLED.search(words))
        if not is_throttled and status < 500 and error_words.blocks_account(body, prompt):
            raise EndpointError(f"{answered}\n{remedies.BLOCKED}")
        if status == 402 or (error_words.find(_OUT_OF_CREDIT, body, prompt) and not _SHORT_TERM.search(body)):
            raise EndpointError(f"{answered}\n{NO_CREDIT}")
        if (
            status < 500
            and status not in (401, 404, 405, 407, *_TRIED_AGAIN)
            and (error_words.find_policy(body, prompt) or status in _POLICY_STATUSES)
        ):
            self.last_refusal = answered
            return answers.record_rejection(words, is_refusal=True)
        is_passing, after = error_words.is_passing(body, prompt), retry_after(headers)
        if status not in (407, 429) and not is_passing and error_words.rejects_key(body, prompt):
            raise EndpointError(f"{answered}\n{self._advise_on_key()}")
        if status in _TRIED_AGAIN or status >= 500 or (is_passing and after):
            is_wait = status == 429 or bool(after) or "loading" in words.lower()
            raise RetryableError(f"status {status}: {words}", after, status in _MAY_BE_BILLED, is_wait=is_wait)
        remedy = _NO_KEY if status in (401, 403) and not self._key and not remedies.LOGPROBS.search(words) else ""
        remedy = remedy or remedies.advise(status, words, mode)
        if status in (404, 405) and self._without_version:
            remedy = f"{self._without_version} {remedy}"
        if status in (401, 405, 407) and not is_passing:
            raise EndpointError(f"{answered}\n{remedy}")
        is_technical = bool(error_words.find(remedies.TECHNICAL, words, prompt)) or status == 413
        is_passing = is_passing and not remedies.PARAMETER.search(words)
        message = f"{answered}\n{remedies.RECOVER if is_passing else remedy}"
        raise RejectedError(message, words, is_technical, is_passing, remedy == remedies.RAISE_TOKEN_LIMIT)

    def _advise_on_key(self) -> str:
        return remedies.advise(401, "", CHAT) if self._key else _NO_KEY

    def _words(self, body: str) -> str:
        try:
            return self._clean(answers.words_of(answers.parsed(body)))
        except (answers.MalformedError, RecursionError):
            return self._clean(body) or "(nothing)"

    def _clean(self, text: str) -> str:
        return answers.one_line(secret.scrub(text, self._key))


@cache
def _load_certificates(file: str | None, folder: str | None) -> Any:
    """Return the TLS context for these values of SSL_CERT_FILE and SSL_CERT_DIR. Every pass makes a new client."""
    import httpx2

    return httpx2.create_ssl_context()


def _bounded(
    key: str, trace: Callable[[str, Mapping[str, Any]], Awaitable[None]], is_azure: bool = False, **options: Any
) -> AsyncClient:
    """An HTTP client that follows no redirection, and reads of a body only so much as an answer can have, unpacked.

    It sends this key and no other: OPENAI_CUSTOM_HEADERS can hold secrets of other servers, and a key in place of it.
    trace: is told of what happens beneath a request, as httpx2's extension of that name.
    """
    import httpx2

    class Bounded(httpx2.AsyncClient):
        async def send(self, request: Request, **how: Any) -> Response:
            for name in set(request.headers) - _SENT:
                del request.headers[name]
            request.headers["authorization"] = f"Bearer {key}"
            if is_azure:  # Its deployments take a key in this header, and only tokens in the other one.
                request.headers["api-key"] = key
            request.extensions["trace"] = trace
            response = await super().send(request, **how | {"stream": True, "follow_redirects": False})
            most, body = _MOST if response.is_success else _MOST_WORDS, bytearray()
            try:
                # A stream of events has no end, and is refused by its type.
                if not _STREAM.search(response.headers.get("content-type", "").lower()):
                    async for part in response.aiter_bytes():
                        body += part
                        if len(body) >= most:
                            break
            finally:
                await response.aclose()
            # As bytes: a value need not be ASCII.
            kept = [(name, value) for name, value in response.headers.raw if name.lower() not in _OF_THE_WAY]
            return httpx2.Response(response.status_code, headers=kept, content=bytes(body[:most]), request=request)

    return Bounded(**options)


def retry_after(headers: Mapping[str, str]) -> float | None:
    """Seconds that Retry-After asks to wait, given in seconds or as a date (RFC 9110, 10.2.3); None without it."""
    value = headers.get("retry-after", "").strip()
    if re.fullmatch(r"[0-9]+(\.[0-9]+)?", value):
        return float(value)
    try:
        date = parsedate_to_datetime(value)
        date = date if date.tzinfo else date.replace(tzinfo=UTC)
        return max(0.0, (date - datetime.now(UTC)).total_seconds())
    except (ValueError, OverflowError):
        return None


def _proxies() -> list[str]:
    """The environment variables that name a proxy."""
    return [name for name, value in os.environ.items() if value and re.fullmatch("(?i:(https?|all)_proxy)", name)]


def _proxy_in(variable: str) -> SplitResult:
    proxy = os.environ[variable]
    return urlsplit(proxy if "://" in proxy else f"http://{proxy}")


def _place(address: SplitResult) -> tuple[str, int]:
    """Host and port. Raises ValueError for a port that is none."""
    return address.hostname or "", address.port or {"https": 443, "http": 80}.get(address.scheme, 1080)
