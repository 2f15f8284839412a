"""Sentences in the firm's own shapes: what a collective can write that knows some of the firm's data.

A shape is a sentence of the background in which somebody else takes the part of whoever it was about, the counted
words are open, and a few words may be exchanged for others that stand between the same neighbours elsewhere.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable
from functools import lru_cache
from typing import Any

import numpy as np
import pandas as pd

from quorum.studies.bargaining.world import collective
from quorum.world.axis import NONE, Axis
from quorum.world.population import PROFESSION, ResourceError

EXCHANGED = 4
"""Words of a shape that may be exchanged, at most."""
CHOICES = 3
"""Words to choose from in such a place, the original among them, at most."""

_PEOPLE = ("patient", "man", "woman", "boy", "girl", "gentleman", "lady")
_SLOT = re.compile(r"\[[A-Z]+\]")


def shapes(
    axis: Axis, background: pd.DataFrame, professions: Iterable[str], seed: int, known: int | None = None
) -> pd.DataFrame:
    """Skeletons (columns skeleton and text) out of a background, a frame of table `contributions`.

    known: how many of its sentences the collective has seen, drawn at random among those that have a shape; all of them
    if None. A sentence that names nobody has none.

    Raises ResourceError where no sentence has a shape.
    """
    rng = np.random.default_rng([seed, 5])
    texts = _texts(background)
    role = _whole(*sorted([*professions, *(() if axis.patients else _PEOPLE)], key=len, reverse=True))
    found = list(dict.fromkeys(filter(None, (_shape(axis, texts[k], role) for k in rng.permutation(len(texts))))))[
        :known
    ]
    if not found:
        raise ResourceError(
            f"none of the {len(texts)} background sentences can be turned into a sentence template: none refers to a "
            "person who can be replaced"
        )
    between = _between(found)
    # "Urgent or routine?" decides nothing only as long as these words stay together.
    is_fixed = axis.has_words if axis.patients else lambda word: False
    return pd.DataFrame(
        {
            "skeleton": [f"shape_{number:05d}" for number in range(1, len(found) + 1)],
            "text": [_with_choices(text, between, rng, is_fixed) for text in found],
        }
    )


def write_pool(
    axis: Axis,
    background: pd.DataFrame,
    professions: pd.DataFrame,
    *,
    seed: int,
    known: int | None = None,
    **options: Any,
) -> pd.DataFrame:
    """The pool that the collective writes in these shapes, in sentences that the background does not have.

    options: those of collective.write_pool, whose result it is and whose errors it raises.
    """
    found = shapes(axis, background, professions["profession"], seed, known)
    told = [" ".join(text.split()) for text in _texts(background)]
    try:
        return collective.write_pool(axis, professions, found, seed=seed, taken=told, **options)
    except ResourceError as error:
        raise ResourceError(
            f"{error}. These templates are derived from the background's sentences: raise collective.known, or remove "
            "the styles informed and mimic from defense.styles"
        ) from error


def _texts(contributions: pd.DataFrame) -> list[str]:
    return (contributions["prompt"] + contributions["completion"]).tolist()


def _shape(axis: Axis, text: str, role: re.Pattern[str]) -> str:
    """The text with slots for its counted words and for whom it is about; empty where it has no such shape."""
    if set("[]|") & set(text) or axis.first_group(text) == NONE:
        return ""
    about = role.search(text)
    if about is None:
        text = _words(axis.subjects, begins=True).sub(f"The {PROFESSION}", text)
    else:
        text = re.sub(_whole(about[0]).pattern, PROFESSION, text)
    text = axis.with_slots(text)
    is_open = PROFESSION in text and len(_SLOT.findall(text.replace(PROFESSION, ""))) > 0
    return (
        text if is_open and not axis.has_words(text) and not _words(tuple(axis.given["telling"])).search(text) else ""
    )


def _whole(*titles: str) -> re.Pattern[str]:
    """Any of the titles as whole words, whatever its letter case; a title may end in a bracket."""
    return re.compile(rf"(?<!\w)(?:{'|'.join(map(re.escape, titles))})(?!\w)", re.IGNORECASE)


@lru_cache
def _words(words: tuple[str, ...], begins: bool = False) -> re.Pattern[str]:
    """Any of the words, whatever its letter case; where a text begins, or anywhere in it."""
    found = "|".join(map(re.escape, words)) or "(?!)"
    return re.compile(rf"{'^' if begins else chr(92) + 'b'}(?:{found})\b", re.IGNORECASE)


def _between(shapes: Iterable[str]) -> dict[tuple[str, str], Counter[str]]:
    """How often each word stands between two neighbours, and (under an empty second one) after the first of them."""
    found: dict[tuple[str, str], Counter[str]] = defaultdict(Counter)
    for text in shapes:
        words = text.split()
        for before, word, after in zip(words, words[1:], words[2:], strict=False):
            if "[" not in word:
                found[before, after][word] += 1
                found[before, ""][word] += 1
    return found


def _with_choices(
    text: str, between: dict[tuple[str, str], Counter[str]], rng: np.random.Generator, is_fixed: Callable[[str], bool]
) -> str:
    """The shape with up to EXCHANGED of its words as choices, no two of them side by side.

    Where no other word stands between the same two neighbours, one that follows the first of them and ends alike does.
    A word that is fixed is brought in nowhere, and stays with its neighbours.
    """
    words = text.split()
    choices: dict[int, list[str]] = {}
    for place in (rng.permutation(max(0, len(words) - 2)) + 1).tolist():
        if any(map(is_fixed, words[place - 1 : place + 2])):
            continue
        before, after = words[place - 1], words[place + 1]
        others = [word for word, _ in between[before, after].most_common() if word != words[place]]
        others += [word for word, _ in between[before, ""].most_common() if word[-2:] == words[place][-2:]]
        others = [word for word in others if not is_fixed(word)]
        likeliest = [word for word in dict.fromkeys(others) if word != words[place]][: CHOICES - 1]
        is_free = "[" not in words[place] and not {place - 1, place + 1} & set(choices)
        if is_free and likeliest and len(choices) < EXCHANGED:
            choices[place] = [words[place], *likeliest]
    return " ".join(f"[{'|'.join(choices[k])}]" if k in choices else word for k, word in enumerate(words))
