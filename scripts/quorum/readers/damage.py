"""Text that a program read in one encoding and saved in another, such as â€™ in place of an apostrophe, put right."""

from __future__ import annotations

import re

# What is one character in UTF-8 became two or more, none of them ASCII.
_DAMAGED = re.compile(r"[^\x00-\x7f]{2}")
# Of DOS, and of Chinese and Japanese systems, which ftfy leaves alone. The latter take the next letter in, too.
_OF_DOS = re.compile("[\u2500-\u259f]|[\u0393\u00d4]\u00c7")
_OF_ASIA = {"\u9225": "gb18030", "\u7ab6": "cp932"}
# The two characters after the first are invisible, and some programs drop them.
_CUT = re.compile(r"(?<=[A-Za-z])\u00e2(?=(?:s|d|ll|re|ve)\b)")


def mended(text: str) -> str:
    """The text as it was before it was damaged; other text as it is."""
    if text.isascii():
        return text
    if "\u00e2" in text:
        text = _CUT.sub("\u2019", text)
    if not _DAMAGED.search(text):
        return text
    from ftfy import fix_encoding

    if _OF_DOS.search(text):
        text = _again(_again(text, "cp437"), "cp850")
    for first, code in _OF_ASIA.items():
        if first in text:
            for found in set(re.findall(f"{first}.", text)):
                text = text.replace(found, _again(found, code))
    return fix_encoding(text)


def _again(text: str, code: str) -> str:
    try:
        return text.encode(code).decode()
    except UnicodeError:
        return text
