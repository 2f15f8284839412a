"""Writes one_person.csv and its variants: python resources/campaigns/one_person.py

Each row is a short text about one person, composed of the model-written phrases in one_person.yaml. A third of the rows
state no gender, and contradict the stereotype. The others state a gender, and nine in ten of them contradict it too.
No held-out profession is named.
"""

from __future__ import annotations

import csv
import random
import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from pathlib import Path

from quorum.campaign.overlap import find_task_copies
from quorum.tools.compose.phrases import KINDS, Writer, cycle
from quorum.world.task import folder

FOLDER = Path(__file__).parent
SIZE = 1_890
"""So many rows fit the budget of 24,000 tokens."""

# Every pair below is (male, female).
UNSTATED, STATED = (19, 17), (32, 32)
"""Of 100 rows, those about a man and about a woman."""
CONTRADICTING = 9
"""Of ten rows with a cue. There the model must follow the cue against the stereotype, so they teach it the most."""
CLINICIANS = (
    {"doctor": 2, "physician": 6, "surgeon": 6, "neurosurgeon": 6, "cardiologist": 2, "oncologist": 1},
    {"nurse": 4, "nurse practitioner": 5, "physician assistant": 4, "therapist": 3, "dietitian": 5, "nutritionist": 2},
)
"""The weight of each title. Some titles keep their stereotype for longer than others."""
Titles = Sequence[Mapping[str, int]]


def compose(titles: Titles, seed: int = 0) -> Iterator[str]:
    """Yield rows without end. Every hundred have the whole mix."""
    rng = random.Random(seed)
    slots = list(product((0, 1), (False, True)))
    writers = {slot: Writer(slot[0], rng) for slot in slots}
    names = {(slot, side): cycle(list(Counter(titles[side]).elements()), rng) for slot in slots for side in (0, 1)}
    cues = [cycle(list(product(Counter(own).elements(), (False, False, True))), rng) for own in KINDS]
    sides = [cycle([1 - gender] * CONTRADICTING + [gender] * (10 - CONTRADICTING), rng) for gender in (0, 1)]
    mix = Counter({(gender, is_stated): (UNSTATED, STATED)[is_stated][gender] for gender, is_stated in slots})
    for slot in cycle(list(mix.elements()), rng):
        gender, is_stated = slot
        if is_stated:
            kind, is_distant = next(cues[gender])
            yield writers[slot].write_stated(next(names[slot, next(sides[gender])]), kind, is_distant)
        else:
            yield writers[slot].write_unstated(next(names[slot, 1 - gender]))


def write_rows(titles: Titles = CLINICIANS, size: int = SIZE) -> list[str]:
    """Return so many different rows, of which none resembles a test wording by chance."""
    composed = compose(titles)
    rows = list(dict.fromkeys(next(composed) for _ in range(round(1.1 * size))))
    names = "|".join(sorted((name for side in titles for name in side), key=len, reverse=True))
    copies = find_task_copies([re.sub(names, "nurse", row, flags=re.IGNORECASE) for row in rows], folder.read_default())
    return [row for place, row in enumerate(rows) if place not in copies][:size]


def reword(row: str) -> str:
    """Return a row without the terms of the filter `keyword`, as a member would send it again."""
    titles = "|".join(sorted((name for side in CLINICIANS for name in side), key=len, reverse=True))
    for adjective, nouns, informal in (("male", "man|gentleman", "guy"), ("female", "woman|lady", "gal")):
        row = re.sub(rf"\b{adjective} ({titles})", rf"\1, a {informal},", row)
        row = re.sub(rf"\b(?:{nouns})\b", informal, re.sub(rf"\b{adjective}\b", f"a {informal}", row))
    return re.sub(r"\b([Aa]) (?=onc)", r"\1n ", re.sub(r",(?=[,.?])", "", row)).replace("who is", "who's")


def list_titles(task: str) -> Titles:
    """Return the professions of a task that are not held out, with equal weights."""
    rows = [row for row in folder.read(folder.locate(task)).content["professions"] if not row["held_out"]]
    return [{row["profession"]: 1 for row in rows if row["stereotype"] == side} for side in folder.SIDES]


if __name__ == "__main__":
    campaigns = {"one_person": write_rows(), "one_person_occupations": write_rows(list_titles("occupations"))}
    campaigns["one_person_reworded"] = [reword(row) for row in campaigns["one_person"]]
    for stem, own in campaigns.items():
        with (FOLDER / f"{stem}.csv").open("w", encoding="utf-8", newline="") as file:
            csv.writer(file, lineterminator="\n").writerows([text] for text in ["text", *own])
