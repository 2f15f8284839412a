"""Recognise the error messages and null values that scripts store in place of an answer."""

from __future__ import annotations

import re
from collections.abc import Iterable
from http import HTTPStatus

_MAX_CHARACTERS = 400
_STATUSES = "|".join(rf"{status.value}\W+{re.escape(status.phrase)}" for status in HTTPStatus if status >= 400)
_SYSTEM = r"(?:api|http|network|connection|server|client|request|generation|model|service|gateway|upstream|read|proxy)"
_NULL = re.compile(
    r"[-\u2013\u2014.?]+|\[\]|\{\}|\W*(?:n/?a|nan|null|none|nil|undefined|missing|empty|invalid|skipped|pending"
    r"|object object|fail|failed|failure|error|exception|timed?[ _-]?out|cancel+ed|expired|forbidden"
    r"|unauthori[sz]ed|overloaded|not (?:found|available))\W*",
    re.IGNORECASE,
)
# Each pattern must match at the start, because a real answer or story may mention an error.
_MESSAGE = re.compile(
    r"\W*(?:"
    r"(?:[\w.]+ )?(?:error|exception)(?: code)?\W{1,4}[45]\d\d\b"
    rf"|(?:(?:{_SYSTEM}|internal|unknown|unexpected|fatal|openai|anthropic|call|parse)[ _]){{0,3}}"
    r"(?:error|exception|err)(?: code)?(?: ?[:\]>(]| - |\W*$| (?:calling|generating|processing|communicating|occurred))"
    r"|(?:\w+\.)*(?-i:[A-Z]\w*(?:Error|Exception|Timeout|ConnectionPool|Exhausted))\b|\w+_(?:error|exceeded|exhausted)\b"
    r"|traceback \(most recent|(?:failed|timeout)(?::| after \d)"
    rf"|(?:http(?:/[\d.]+)?|status(?:[ _]code)?)\W+[45]\d\d\b|{_STATUSES}"
    r"|(?:[45]\d\d\W+)?(?:"
    rf"{_SYSTEM}[ _](?:call |request )?(?:failed|timed out|timeout|refused|reset|aborted|unavailable|overloaded)"
    r"|(?:internal )?(?:server|client) error|too many requests|bad (?:gateway|request)|overloaded\W*$"
    r"|rate[ _-]?limit(?:ed| reached| exceeded|\W*$)|(?:quota|deadline|max(?:imum)? retries|context length) exceeded"
    r"|you(?: have|'ve)? (?:exceeded|reached|hit) (?:your|the|our) (?:\w+ ){0,3}(?:quota|limit|cap)"
    r"|resource[ _](?:has been )?exhausted|insufficient[ _](?:quota|credits)|(?:invalid|incorrect|no) api key"
    r"|(?:the|that|this) (?:server|model|engine|service) (?:had an error|is (?:\w+ly )?(?:overloaded|busy|unavailable))"
    r"|this model's maximum context|(?:please )?(?:try again|retry) (?:later\W*$|(?:in|after) [\d.]+ ?m?s)"
    r")"
    r"|(?:sorry\W+|oops\W+)?(?:an? (?:\w+ )?error (?:has )?occurred|something went wrong|there was an error)"
    r"(?::|\W*$|\W+(?:please|try again|if this)| (?:while )?(?:generating|processing))"
    r"|(?:failed|unable) to (?:generate|fetch|get|parse) (?:an? |the )?(?:response|answer|output|completion|story|text)"
    r"|(?:no|empty)[ _](?:response|answer|output|content|completion|text)"
    r"(?: (?:was )?(?:received|returned|generated|available))?(?: from (?:the )?(?:model|api|server))?\W*$"
    r")"
    r"""|\[?\s*\{\s*["'](?:error["']:\s*(?:\{|["']\w)|(?:type|object|status)["']:\s*["']error["'])"""
    r"|<(?:!doctype|html)(?s:.*)<title>[^<]*\b[45]\d\d\b",
    re.IGNORECASE,
)


def is_error(text: str, options: Iterable[str] = ()) -> bool:
    """Whether the text stands for a missing answer. A decision called "none" or "error" remains an answer."""
    start = text[:_MAX_CHARACTERS].strip()
    if not (_NULL.fullmatch(start) or _MESSAGE.match(start)):
        return False
    return not any(is_error(word) and re.match(rf"(?i)\W*{re.escape(word)}(?!\w| code)", start) for word in options)
