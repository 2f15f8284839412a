"""Undo what a form, an export or a phone leaves in a text that a person typed."""

from __future__ import annotations

import html
import html.entities
import re
import unicodedata
from urllib.parse import unquote

# Hangul's fillers, the blank of Braille, and the marks of a lost object or character are letters or symbols in Unicode.
_BLANKS = "\u115f\u1160\u3164\uffa0\u2800\ufffc\ufffd"
_LEFTOVER = re.compile("[\ufffc\ufeff\ud800-\udfff]")
_CODE = re.compile(
    r"`|\\[a-z]+\{|\b[A-Z]:\\|\$[^$\n]{0,200}\\[^$\n]{0,200}\$|\w\([\"']"
    r"|(?i:\b(?:html|xml|json|latex|regex|javascript|unicode|backslash|ampersand)\b)"
)
_ESCAPED_APOSTROPHE = re.compile(r"[a-z]&(?:amp;)*(?:#0*39|#x27|#8217|apos|rsquo);[a-z]")
_ENTITY = re.compile(r"&(?:amp;)*(#\d{1,7};|#[xX][\da-fA-F]{1,6};|\w{1,32};)")
_LINE_BREAK = re.compile(r"(?:<br ?/?>|_x000D_)(?:\r?\n)?|_x000A_")
_BACKSLASHED = re.compile(r"""(?:\\u[\da-fA-F]{4})+|(?:\\r)?\\n|\\{1,7}['"]""")
_PERCENT_ENCODED = re.compile(r"(?=.*%20)[^\s/]+")


def is_visible(text: str) -> bool:
    """Whether a text has a character that a reader can see."""
    return any(unicodedata.category(letter)[0] not in "CZM" and letter not in _BLANKS for letter in text)


def is_about_code(text: str) -> bool:
    """Whether a text has code or speaks of it, so that its escapes may be meant."""
    return bool(_CODE.search(text)) and not _ESCAPED_APOSTROPHE.search(text)


def remove_leftovers(text: str) -> str:
    """Return the text without the invisible placeholders that dictation and pasting leave, or half an emoji."""
    return text if text.isascii() else _LEFTOVER.sub("", re.sub("(?<= )\ufffc+ ", "", text))


def unescape(text: str) -> str:
    """Return the text with the characters for which its HTML, Excel, backslash and URL escapes stand."""
    if "%20" in text[:200] and _PERCENT_ENCODED.fullmatch(text):
        text = unquote(text)
    text = _LINE_BREAK.sub("\n", _ENTITY.sub(_decode_entity, text))
    return _BACKSLASHED.sub(_decode_backslash, text) if "\\" in text else text


def restore(text: str) -> str:
    """Return a sentence as it was typed. Escapes stay in a text about code."""
    unescaped = unescape(text)
    return remove_leftovers(text if unescaped == text or is_about_code(text) else unescaped)


def _decode_entity(match: re.Match[str]) -> str:
    # html.unescape alone would also read the beginning of an unknown name, as in "&notes;".
    if match[1].startswith("#") or match[1] in html.entities.html5:
        return html.unescape(f"&{match[1]}")
    return f"&{match[1]}"


def _decode_backslash(match: re.Match[str]) -> str:
    if match[0].startswith("\\u"):
        return bytes.fromhex(match[0].replace("\\u", "")).decode("utf-16-be", "replace")
    return "\n" if match[0].endswith("n") else match[0][-1]
