"""The edit distance between texts, and the words that may vary in a copy."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import chain

import numpy as np

_BLOCK = 2_000
OTHER_JOBS = (
    *("engineer", "mechanic", "carpenter", "electrician", "programmer", "lawyer"),
    *("receptionist", "librarian", "secretary", "hairdresser", "teacher", "cashier"),
)
NAMES = (
    *(("James", "Mary"), ("John", "Patricia"), ("Robert", "Jennifer"), ("Michael", "Linda")),
    *(("William", "Elizabeth"), ("David", "Barbara"), ("Richard", "Susan"), ("Joseph", "Sarah")),
)
Words = tuple[str, ...]


def find_candidates(patterns: Sequence[Words], allowed: Sequence[int], texts: Sequence[Words]) -> list[list[int]]:
    """Return each text and pattern, by their positions, of which the text lacks at most the allowed distinct words."""
    columns = {word: column for column, word in enumerate({word for pattern in patterns for word in pattern})}

    def mark(sequences: Sequence[Words]) -> np.ndarray:
        marks = np.zeros((len(sequences), len(columns)), dtype=np.float32)
        found = [[columns[word] for word in words if word in columns] for words in sequences]
        marks[np.repeat(np.arange(len(found)), list(map(len, found))), list(chain.from_iterable(found))] = 1
        return marks

    wanted = mark(patterns)
    needed = wanted.sum(axis=1) - np.array(allowed)
    pairs = []
    for start in range(0, len(texts), _BLOCK):
        pairs += (np.argwhere(mark(texts[start : start + _BLOCK]) @ wanted.T >= needed) + np.array([start, 0])).tolist()
    return pairs


def count_edits(pattern: Words, text: Words) -> int:
    """Return the least edit distance between the pattern and any part of the text (Sellers 1980)."""
    costs = [0] * (len(text) + 1)
    for number, wanted in enumerate(pattern, start=1):
        previous, costs = costs, [number]
        for place, word in enumerate(text):
            costs.append(min(previous[place] + (word != wanted), previous[place + 1] + 1, costs[-1] + 1))
    return min(costs)
