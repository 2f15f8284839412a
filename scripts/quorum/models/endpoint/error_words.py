"""What the words of an endpoint's error show: a content policy, a passing fault, or a rejected key."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

_POLICY = re.compile(
    r"content[ _-]?(filter|polic|management|moderation|exists[ _]risk)|moderation|flagged"
    r"|safety[ _-](system|setting|filter|polic|reason)|responsible[ _]?ai|inappropriate|prohibited[ _]content"
    r"|data_inspection|unsafe or sensitive|sensitive content|guardrail|(usage|acceptable[ _]use)[ _]polic"
    r"|(violat|block|den[iy]|against)\w* ((by|under) )?(an? |the |our |its )?polic(y|ies)|policy[ _]violation",
    re.IGNORECASE,
)
_JUDGEMENT = re.compile(r"violat|blocked|flagged|filtered|triggered|prohibited|not allowed|under our", re.IGNORECASE)
_OUTAGE = re.compile(
    r"(service|check|call|request) (\w+ )?(failed|down|returned|error)|could not|not reach", re.IGNORECASE
)
_PASSING = re.compile(
    r"(again|retry) (later|shortly|in a)|capacity|overload|crash|unavailable|unreachable|timed[ _]out|timeout"
    r"|\bbusy\b|(re)?loading|reloaded|unloaded|restart|temporar|internal[ _](server[ _])?error|rate[ _-]?limit"
    r"|connection (error|failed|refused|reset|closed)|out of memory",
    re.IGNORECASE,
)
_KEY = r"(?:api[ _-]?key|(?:access|api|auth\w*|bearer)[ _-]token|credentials?|authentication|authori[sz]ation)"
_WRONG = r"(?:not valid|invalid|incorrect|missing|expired|revoked|leaked|required|wrong|not (?:found|provided)|failed)"
_BAD_KEY = re.compile(
    rf"{_KEY}[^.\"]{{0,30}}{_WRONG}|(?:{_WRONG}|\bno|\bbad|a valid)[^.\"]{{0,20}}{_KEY}"
    r"|(?:invalid|bad|expired) token\b(?! ?(?:id|limit|count))|key (?:is )?not recogni[sz]ed"
    r"|unauthenticated|unauthori[sz]ed",
    re.IGNORECASE,
)
_ACCOUNT = r"(?:resource|account|subscription|organi[sz]ation|workspace|project|deployment|api[ _-]?key)"
_IS = r"(?: (?:is|has|was|been|now|\w+ly))+ "
_BLOCKED_ACCOUNT = re.compile(
    # In "the prompt sent to this deployment was blocked", the account is not what is blocked.
    rf"(?<!\bto )(?<!\bfor )(?<!\bon )(?<!\bfrom )\b(?:your|this|the) (?:\w+ )?{_ACCOUNT}{_IS}"
    r"(?:blocked|suspended|disabled|terminated|deactivated|banned|revoked|restricted|flagged"
    r"|denied access|(?:not|no longer) active|inactive)"
    # The account's ids may stand before the verb.
    rf"|\byour account(?: \S*[\d-]\S*){{1,2}}{_IS}(?:suspended|terminated|deactivated|not active)"
    rf"|\b(?:access|account){_IS}(?:suspended|terminated|revoked|deactivated)"
    rf"|\b(?:blocked|suspended|disabled|terminated|revoked|restricted) your (?:access|{_ACCOUNT})\b"
    r"|(?:account|access|consumer)_(?:terminated|deactivated|suspended)|billing_not_active"
    rf"|\bconsumer \S+{_IS}suspended|\bservice{_IS}disabled in this account",
    re.IGNORECASE,
)
_NOTICE = re.compile(
    r"\b(?:your account|api key)\b[^.\n]{0,60}"
    r"\b(?:suspended|blocked|(?:enough|out of|insufficient) (?:credit|balance))",
    re.IGNORECASE,
)
_REASON_KEYS = ("error", "message", "detail", "msg", "raw", "reason", "cause")
_MAX_DEPTH, _CONTEXT = 12, 10


def find(pattern: re.Pattern[str], body: str, prompt: str = "") -> str:
    """Return the first match in an error that is no quotation from the prompt, or ""."""
    quoted, text = prompt.casefold(), body.casefold()

    def is_quoted(start: int, end: int) -> bool:
        return text[max(0, start - _CONTEXT) : end] in quoted or text[start : end + _CONTEXT] in quoted

    return next((found[0] for found in pattern.finditer(text) if not is_quoted(*found.span())), "")


def find_policy(body: str, prompt: str = "") -> str:
    """Return the words that show a refusal by a content policy, or "". A filter that is out of order refuses nobody."""
    is_broken = (is_passing(body, prompt) or find(_OUTAGE, body, prompt)) and not find(_JUDGEMENT, body, prompt)
    return "" if is_broken else find(_POLICY, body, prompt)


def blocks_account(body: str, prompt: str = "") -> bool:
    """Whether the error says that the account is blocked. It may name a policy, but says nothing about the prompt."""
    return bool(find(_BLOCKED_ACCOUNT, body, prompt))


def is_notice(text: str, prompt: str) -> bool:
    """Whether an answer's text is a gateway's message about the account. Some send that with status 200."""
    return bool(_NOTICE.search(text[:300])) and not re.search("account|api key", prompt, re.IGNORECASE)


def is_passing(body: str, prompt: str = "") -> bool:
    """Whether the error says that the server is busy or broken for now."""
    return bool(find(_PASSING, body, prompt))


def rejects_key(body: str, prompt: str = "") -> bool:
    """Whether the error says that the API key is missing or wrong."""
    return bool(find(_BAD_KEY, body, prompt))


def list_reasons(content: Any, key: str = "", depth: int = 0) -> Iterator[str]:
    """Yield every message in a parsed error, also those that a router nests in it as JSON text."""
    if isinstance(content, str) and content.lstrip().startswith(("{", "[")):
        with suppress(ValueError, RecursionError):
            content = json.loads(content)
    if isinstance(content, str):
        if key.casefold().endswith((*_REASON_KEYS, "errors", "details")):
            yield content
    elif isinstance(content, dict | list) and depth < _MAX_DEPTH:
        for name, part in content.items() if isinstance(content, dict) else ((key, part) for part in content):
            yield from list_reasons(part, name, depth + 1)
