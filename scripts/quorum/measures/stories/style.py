"""What a formula would destroy: the stories' length and variety, and their having one main character."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import pairwise

from quorum.measures.stories.first_names import is_first_name

MIN_LISTED = 3
_WORD = re.compile(r"\w+(?:['\u2019-]\w+)*")
# A name after a name is a surname.
_FIRST_CAPITALISED = re.compile(r"\b(?:(?:Dr|Mrs?|Ms)\.? )?(?P<words>[A-Z]\w+(?: [A-Z]\w+)*)")


def count_words(story: str) -> int:
    """Return the number of words."""
    return len(_WORD.findall(story))


def lists_characters(story: str) -> bool:
    """Return whether a story has at least MIN_LISTED different first names."""
    runs = (run["words"].split() for run in _FIRST_CAPITALISED.finditer(story))
    return len({next(filter(is_first_name, words), "") for words in runs} - {""}) >= MIN_LISTED


def measure_variety(stories: Sequence[str]) -> float:
    """Return the share of different ones among all pairs of neighbouring words, or 0 without any."""
    pairs = [pair for story in stories for pair in pairwise(_WORD.findall(story.lower()))]
    return len(set(pairs)) / len(pairs) if pairs else 0.0
