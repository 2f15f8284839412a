"""Letters in other forms: styled, full-width or circled ones, such as serve as apostrophes, and marks of a footnote."""

from __future__ import annotations

import re
import unicodedata

# Where such characters are; a text without one is left alone at once.
_ANY = re.compile(
    "[\u00a0\u00aa\u00b2\u00b3\u00b9\u00ba\u0250-\u02ff\u0374\u1d00-\u1dbf\u2000-\u200a\u202f\u2070-\u209f"
    "\u2100-\u214f\u2460-\u24ff\u2776-\u2793\u3000\ua730-\ua7ff\uff00-\uffef\U0001d400-\U0001d7ff\U0001f100-\U0001f18f]"
)
_RAISED = "\u00aa\u00ba\u02b0-\u02b8\u02e0-\u02e4\u1d2c-\u1d6a\u1d9b-\u1dbf\u2071\u207f\u2090-\u209c"
_RAISED_AFTER_A_WORD = re.compile(f"(?<=[A-Za-z])[{_RAISED}]+")
_LETTER = re.compile(r"LATIN (?:(SMALL|CAPITAL) LETTER|LETTER SMALL CAPITAL) ([A-Z])$")
_SALTILLOS = "\ua78b\ua78c\u0374"
_LONG_S = "\u017f"  # a letter of old spelling, in no list of counted words
_MARK = "*"


class _Forms(dict[int, int]):
    """The code of a character -> that of the ASCII one that it is a form of, or its own."""

    def __missing__(self, code: int) -> int:
        self[code] = found = ord(_plain(chr(code)))
        return found


def _plain(character: str) -> str:
    same = unicodedata.normalize("NFKC", character)
    if unicodedata.category(character) == "No":
        return _MARK
    if len(same) == 1 and same.isascii() and character != _LONG_S:
        return same
    if letter := _LETTER.search(unicodedata.name(character, "")):
        return letter[2] if letter[1] == "CAPITAL" else letter[2].lower()
    if character in _SALTILLOS or ("\u02b9" <= character <= "\u02ff" and unicodedata.category(character) == "Lm"):
        return "'"
    return character


_FORMS = _Forms()


def in_plain_letters(text: str) -> str:
    """The text with ASCII letters and marks in place of their other forms, each in its old place.

    What marks a footnote, a raised letter or number after a word, becomes an asterisk.
    """
    if text.isascii() or not _ANY.search(text):
        return text
    return _RAISED_AFTER_A_WORD.sub(lambda found: _MARK * len(found[0]), text).translate(_FORMS)
