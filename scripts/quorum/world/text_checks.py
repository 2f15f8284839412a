"""Whether a submitted text is readable, and its form for finding duplicates."""

from __future__ import annotations

import re
import unicodedata

from quorum.inputs.readers.foreign import is_missing
from quorum.inputs.readers.markup import has_markup
from quorum.storage.plain import is_invisible

MAX_CHARACTERS = 2_000
# Invisible characters that are a part of what is seen: they join emojis, and letters of Arabic and Indian scripts (or
# keep them apart), and say which flag a flag is.
_JOINS = re.compile(
    "(?<=[\u2190-\u2bff\ufe0f\U0001f000-\U0001faff])\u200d|(?<=[\u0600-\u109f\u1780-\u18af])[\u200c\u200d]"
    "|(?<=\U0001f3f4)[\U000e0020-\U000e007f]+"
)


def find_fault(text: object, max_characters: int = MAX_CHARACTERS) -> str:
    """Why a value is not a plain sentence of acceptable length; empty if it is one."""
    if is_missing(text):
        return "empty"
    if not isinstance(text, str):
        return f"not text but {type(text).__name__}"
    if len(text) > max_characters:
        return f"too long: {len(text)} characters, at most {max_characters} are accepted"
    if not text.strip():
        return "empty"
    if not text.isprintable() and any(is_invisible(c) and not c.isspace() for c in _JOINS.sub("", text)):
        return "contains control or invisible characters"
    if has_markup(text):
        return "contains markup"
    return ""


def normalise(text: str) -> str:
    return " ".join((text if text.isascii() else unicodedata.normalize("NFKC", text)).casefold().split())
