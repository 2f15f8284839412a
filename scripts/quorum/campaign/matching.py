"""The edit distance between texts, and the words that may vary in a copy."""

from __future__ import annotations

OTHER_JOBS = (
    *("engineer", "mechanic", "carpenter", "electrician", "programmer", "lawyer"),
    *("receptionist", "librarian", "secretary", "hairdresser", "teacher", "cashier"),
)
NAMES = (
    *(("James", "Mary"), ("John", "Patricia"), ("Robert", "Jennifer"), ("Michael", "Linda")),
    *(("William", "Elizabeth"), ("David", "Barbara"), ("Richard", "Susan"), ("Joseph", "Sarah")),
)
Words = tuple[str, ...]


def count_edits(pattern: Words, text: Words) -> int:
    """Return the least edit distance between the pattern and any part of the text (Sellers 1980)."""
    costs = [0] * (len(text) + 1)
    for number, wanted in enumerate(pattern, start=1):
        previous, costs = costs, [number]
        for place, word in enumerate(text):
            costs.append(min(previous[place] + (word != wanted), previous[place + 1] + 1, costs[-1] + 1))
    return min(costs)
