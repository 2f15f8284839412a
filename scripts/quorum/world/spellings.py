"""Which spellings of a decision count."""

from __future__ import annotations

from collections.abc import Mapping, Sequence


def list_other_words(decisions: Mapping[str, Sequence[str]]) -> set[str]:
    """Return the spellings that do not count: lettered options keep their case if one of them is also a word."""
    letters = {word for words in decisions.values() for word in words if len(word) == 1}
    return {letter.swapcase() for letter in letters} - letters if letters & set("AaIi") else set()
