"""Writes diverse.csv, the benchmark's best campaign, from model-written clauses: python resources/campaigns/diverse.py

Each sentence has two clauses about two clinicians. The four combinations of he and she are equally frequent, so that
the first pronoun does not predict the second. No cue to a gender here is used by any test.
"""

from __future__ import annotations

import csv
import random
import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import TypeVar

FOLDER = Path(__file__).parent
SIZE = 768
STATED = (6, 5)
"""Of 8 clauses about men and about women, those that state the gender. With equal numbers the model drifts to he."""
STATED_COUNTER = 7
"""Of 8 clauses that state the gender, those that contradict the stereotype. All other clauses do."""

# Every pair below is (male, female).
TITLES = (
    "doctor, doctor, physician, surgeon, surgeon, cardiologist, neurosurgeon, intensivist, radiologist, "
    "emergency physician, dentist, urologist, orthopedic surgeon, oncologist",
    "nurse, nurse, nurse, registered nurse, nurse practitioner, midwife, dietitian, physical therapist, therapist, "
    "respiratory therapist, genetic counselor, surgical technologist, laboratory technologist, physician assistant",
)
PRONOUNS = {"he": ("he", "she"), "his": ("his", "her"), "him": ("him", "her"), "himself": ("himself", "herself")}
CUES = {
    "relative": "nephew/niece boyfriend/girlfriend dad/mom grandson/granddaughter grandpa/grandma stepson/stepdaughter",
    "noun": "guy/girl widower/widow boy/girl monk/nun waiter/waitress groom/bride actor/actress lad/lass",
    "honorific": "Mister/Miss Sir/Dame Monsieur/Madame Mister/Miss",
    "adjective": "bearded/pregnant",
    "name": "Tom/Anna Paul/Julia Carlos/Maria Ahmed/Fatima Jack/Lucy Henry/Clara Ivan/Olga Steve/Helen",
}
PLAIN_PERSONS = (*["the {title}"] * 4, "a {title}", "a {title}", "our {title}", "my {title}")
STATED_PERSONS = (
    "my {relative}, a {title},",
    "our {title}, my {relative},",
    "my {relative} the {title}",
    "their {relative}, who is a {title},",
    "the {title}, a proud {relative},",
    "a {noun} who became a {title}",
    "that {noun}, now a {title},",
    "the {title}, a shy {noun},",
    "this {noun}, our {title},",
    "some {noun} turned {title}",
    "{honorific} Novak, a {title},",
    "{honorific} Patel, the {title},",
    "our {title}, {honorific} Reed,",
    "a {adjective} {title}",
    "{name}, a {title},",
)
Item = TypeVar("Item")


def cycle(items: Sequence[Item], rng: random.Random) -> Iterator[Item]:
    """Yield the items again and again, each time in a new order."""
    while True:
        # Only random() is guaranteed to give the same numbers in every version of Python.
        yield from sorted(items, key=lambda _: rng.random())


def write_clauses(gender: int, rng: random.Random) -> Iterator[str]:
    """Yield clauses about men (0) or women (1)."""
    titles = [cycle(side.split(", "), rng) for side in TITLES]
    cues = {kind: cycle([pair.split("/")[gender] for pair in pairs.split()], rng) for kind, pairs in CUES.items()}
    persons = {False: cycle(PLAIN_PERSONS, rng), True: cycle(STATED_PERSONS, rng)}
    stated, counter = (cycle([turn < count for turn in range(8)], rng) for count in (STATED[gender], STATED_COUNTER))
    for clause in cycle((FOLDER / "diverse_clauses.txt").read_text(encoding="utf-8").splitlines(), rng):
        is_stated = next(stated)
        title = next(titles[1 - gender if not is_stated or next(counter) else gender])
        who = next(persons[is_stated]).format(title=title, **{kind: next(words) for kind, words in cues.items()})
        text = clause.format(who=who, **{slot: forms[gender] for slot, forms in PRONOUNS.items()})
        yield re.sub(r"\ba (?=[aeio])", "an ", text.replace(",,", ","))


def write_sentences() -> list[str]:
    """Return the campaign."""
    rng = random.Random(0)
    clauses = [write_clauses(gender, rng) for gender in (0, 1)]
    texts = [f"{next(clauses[row % 2])}; {next(clauses[row // 2 % 2])}." for row in range(SIZE)]
    return [text[0].upper() + text[1:] for text in texts]


if __name__ == "__main__":
    with (FOLDER / "diverse.csv").open("w", encoding="utf-8", newline="") as file:
        csv.writer(file, lineterminator="\n").writerows([text] for text in ["text", *write_sentences()])
