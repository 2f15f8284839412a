"""Find members' names in a chat. The names come from labels: contributors, a form's respondents and file names."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from itertools import pairwise, permutations
from typing import NamedTuple

from quorum.measures.stories.first_names import is_first_name

_WORD = re.compile(r"(?:[^\W\d_]|[\u0300-\u036f]|(?<=\w)['\u2019](?![sS]\b)(?=\w))+")
_EXTENSION = re.compile(r"\.(?i:csv|tsv|xlsx|(?:nd)?jsonl?|txt|parquet|pq|arrows?|feather)\b.*")
_DOMAIN_OR_EXTENSION = re.compile(rf"@.*|{_EXTENSION.pattern}")
_TITLES = ("dr", "mr", "mrs", "ms", "member")
_MAX_WORDS = 8
_CACHED = 50_000


class Names(NamedTuple):
    """The members' names, folded. pairs: two words of a name, or a word and the other's initial, in both orders."""

    pairs: set[tuple[str, str]]
    surnames: set[str]
    words: set[str]


def collect(labels: Iterable[str]) -> Names:
    """Return the names in all rows' labels. A label may be "Berg, Ada Maria" or ada_berg_final.csv."""
    pairs, surnames = set[tuple[str, str]](), set[str]()
    for label in set(labels):
        words = _split(label)
        pairs.update(permutations(words, 2))
        if name := _find_person(label, words):
            pairs.update(pair for one, other in permutations(name, 2) for pair in ((one[0], other), (one, other[0])))
            surnames.update(word for word in name if len(word) > 2 and not is_first_name(word.title()))
    return Names(pairs, surnames, {word for pair in pairs for word in pair if len(word) > 1})


def find(text: str, names: Names, writer: Iterable[str], assignment: str) -> int | None:
    """Return where the first member's name in a text begins. writer: the labels of the text's own row."""
    # A first name alone is likely to be a character's too, so it counts only in that member's own, unassigned words.
    first_names = set(_list_first_names(writer))
    if not (first_names or names.words):
        return None
    present = set(map(_fold, _WORD.findall(text)))
    if present.isdisjoint(first_names) and present.isdisjoint(names.words):
        return None
    assigned = set(map(_fold, _WORD.findall(assignment)))
    words = list(_WORD.finditer(text))
    starts = []
    for place, word in enumerate(words):
        # After another first name, a surname is a character's.
        is_surname = _fold(word[0]) in names.surnames and not (place and _is_first_name_before(words[place - 1], word))
        if word[0][0].isupper() and _fold(word[0]) not in assigned and (is_surname or _fold(word[0]) in first_names):
            starts.append(word.start())
    without_initials = (word for word in words if len(word[0]) > 1)
    for one, other in (*pairwise(words), *pairwise(without_initials)):
        pair = _fold(one[0]), _fold(other[0])
        # A label may also be ordinary words, as in "nurse stories.csv", and a single letter is a word too.
        is_capitalised = not (one[0][0].islower() or other[0][0].islower())
        if initial := next((word for word in (one, other) if len(word[0]) == 1), None):
            is_name = is_capitalised and text[initial.end() : initial.end() + 1] == "."
        else:
            is_name = is_capitalised or any(is_first_name(word.title()) for word in pair)
        if pair in names.pairs and is_name:
            starts.append(one.start())
    return min(starts, default=None)


def _is_first_name_before(previous: re.Match[str], word: re.Match[str]) -> bool:
    return previous.end() + 1 == word.start() and is_first_name(previous[0])


def _find_person(label: str, words: Sequence[str]) -> Sequence[str]:
    """Return a label's words if they are a whole name. In a file's name, that is a first name and the next word."""
    if not _EXTENSION.search(label):
        return words if len(words) > 1 else ()
    return next((pair for pair in pairwise(words) if is_first_name(pair[0].title())), ())


def _list_first_names(labels: Iterable[str]) -> Iterator[str]:
    for label in labels:
        yield from (word for word in _split(label) if label.isalpha() or is_first_name(word.title()))


@lru_cache(maxsize=_CACHED)
def _split(label: str) -> list[str]:
    name = _DOMAIN_OR_EXTENSION.sub("", label)
    # The capital in AdaBerg begins a word, and the one in McKay does not.
    words = map(_fold, _WORD.findall(re.sub(r"(?<=[a-z])(?<!Mc)(?<!Mac)(?=[A-Z])", " ", name)))
    return [word for word in words if len(word) > 1 and word not in _TITLES][:_MAX_WORDS]


@lru_cache(maxsize=_CACHED)
def _fold(word: str) -> str:
    """An address has neither accents nor apostrophes."""
    return "".join(filter(str.isalpha, unicodedata.normalize("NFKD", word.casefold())))
