"""The one form in which the names of columns, and other short texts, are compared."""

from __future__ import annotations

import unicodedata
from collections.abc import Sequence


def plain_name(name: object) -> str:
    """The name of a column in the one form in which names are compared: NFC, without blanks around it."""
    return same_form(str(name)).strip("\ufeff\u200b \t\r\n\xa0")


def same_form(text: str) -> str:
    """The text with its mojibake repaired, and accents stored in one way (NFC)."""
    if text.isascii():
        return text
    from ftfy import fix_encoding  # It is slow to import, and most texts are ASCII.

    return unicodedata.normalize("NFC", fix_encoding(text))


def places_of(name: str, names: Sequence[str]) -> list[int]:
    """Where a name stands among those of a file, in other capitals where none is just that."""
    exact = [place for place, found in enumerate(names) if found == name]
    return exact or [place for place, found in enumerate(names) if found.casefold() == name.casefold()]
