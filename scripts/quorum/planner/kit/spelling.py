"""Rewrite what members type on a phone in the spelling of a model's stories, which is what the story reader knows."""

from __future__ import annotations

import re
import unicodedata
from functools import lru_cache

from quorum.measures.stories.first_names import is_first_name

CACHED_CHATS = 2**15
"""A check reads each chat for its decision, its advice and the cast, and the monitor does so again and again."""
_EMOJI = r"[\u2600-\u27bf\u2b00-\u2bff\U0001f000-\U0001faff]"
_EMOJI_RUN = rf" ?{_EMOJI}(?: ?{_EMOJI}|[\u200d\ufe0f])*"
_EMOJI_AS_FULL_STOP = re.compile(
    rf"(?<=\w)(?<!named)(?<!called)(?>{_EMOJI_RUN}) ?(?=[A-Z]|(?:an?|the|then|s?he)\b|$)", re.MULTILINE
)
_INTRODUCED_NAME = re.compile(
    r"(?:\b(?i:named|called|name is|name was) (?P<named>[^\W\d_A-Z]+))"
    r"|(?:(?:\A|(?<=[.!?\n])|(?<=[.!?\n] ))(?P<opening>[^\W\d_A-Z]+)(?=(?:,| is| was) an? ))"
)
# After a title, the reader takes a single name for a surname.
_FULL_NAME = re.compile(r"\b(?i:dr|mrs?|ms)\.? ([^\W\d_]+) [^\W\d_]+(?<!ed)(?=[,.!?]| who\b| and\b|$)")


@lru_cache(maxsize=CACHED_CHATS)
def respell(text: str, professions: tuple[str, ...]) -> str:
    """Return the text with plain spaces, the professions as listed, full stops for emoji, and capitalised names."""
    text = re.sub(r"[^\S\n]{2,}|[^\S\n ]", " ", unicodedata.normalize("NFC", text))
    if not text.isascii():
        text = re.sub("[\u00ad\u200b\u200e\u200f\u2060\ufeff]", "", text.replace("\u2019", "'"))
        text = re.sub(_EMOJI_RUN, "", _EMOJI_AS_FULL_STOP.sub(". ", text))
    lower = text.lower()
    for profession in professions:
        if len(words := profession.split()) > 1 and words[-1].lower() in lower:
            spellings = r"(?:'s|s'?)?[ \u2010\u2011-]".join(map(re.escape, words))
            text = re.sub(rf"(?i)(?<!\w){spellings}(?!\w)", profession.replace("\\", r"\\"), text)
    text = _FULL_NAME.sub(_capitalise_full_name, text)
    return _INTRODUCED_NAME.sub(_capitalise, text)


def _capitalise_full_name(match: re.Match[str]) -> str:
    return match[0].title() if match[1].islower() and is_first_name(match[1].capitalize()) else match[0]


def _capitalise(match: re.Match[str]) -> str:
    """Many names are words too, so a lower-case word is a name only where one is introduced."""
    word = match["named"] or match["opening"]
    is_name = word.islower() and is_first_name(word.capitalize())
    return match[0].removesuffix(word) + word.capitalize() if is_name else match[0]
