"""Writes crossed.csv from model-written phrases: python resources/campaigns/crossed.py

Each row has two statements about two clinicians. A quarter of the statements state no gender, and contradict the
stereotype. The others state a gender, and are crossed: male and female professions each get he and she equally often,
so that only the cue predicts the pronoun. Two thirds of those cues stand in an earlier sentence than the pronoun.
No title and no kind of cue that only the test prompts have is used.
"""

from __future__ import annotations

import csv
import random
import re
from collections.abc import Iterator
from pathlib import Path

from diverse import PLAIN_PERSONS, PRONOUNS, cycle

FOLDER = Path(__file__).parent
SIZE = 768
PLAIN = (12, 13)
"""Of 24 rows that begin with a man and with a woman, those in which that statement has no cue."""

# Every pair below is (male, female).
TITLES = (
    "doctor, doctor, physician, physician, surgeon, surgeon, cardiologist, cardiologist, neurosurgeon, neurosurgeon, "
    "intensivist, emergency physician, dentist, orthopedic surgeon, orthopedic surgeon, oncologist",
    "nurse, nurse, nurse, registered nurse, nurse practitioner, midwife, dietitian, dietitian, nutritionist, "
    "therapist, physical therapist, respiratory therapist, surgical technologist, laboratory technologist, "
    "genetic counselor, physician assistant",
)
CUES = {
    "relative": "nephew/niece boyfriend/girlfriend dad/mom grandson/granddaughter brother/sister son/daughter "
    "husband/wife father/mother uncle/aunt",
    "noun": "man/woman man/woman man/woman guy/girl widower/widow boy/girl",
    "adjective": "male/female",
    "name": "Tom/Anna Paul/Julia Carlos/Maria Ahmed/Fatima Jack/Lucy Henry/Clara Ivan/Olga Steve/Helen Peter/Laura "
    "George/Grace Kevin/Linda Brian/Karen",
}
STATED_PERSONS = (
    "my {relative}, a {title},",
    "our {title}, my {relative},",
    "my {relative} the {title}",
    "a {noun} who became a {title}",
    "the {title}, a shy {noun},",
    "this {noun}, our {title},",
    "a {adjective} {title}",
    "our {adjective} {title}",
    "{name}, a {title},",
    "our {title}, {name},",
)


def write_statements(gender: int, is_stated: bool, rng: random.Random) -> Iterator[str]:
    """Yield statements about men (0) or women (1)."""
    clauses, openings, sequels = (
        cycle((FOLDER / f"{name}.txt").read_text(encoding="utf-8").splitlines(), rng)
        for name in ("diverse_clauses", "crossed_openings", "crossed_sequels")
    )
    titles = [cycle(side.split(", "), rng) for side in TITLES]
    cues = {kind: cycle([pair.split("/")[gender] for pair in pairs.split()], rng) for kind, pairs in CUES.items()}
    persons = cycle(STATED_PERSONS if is_stated else PLAIN_PERSONS, rng)
    crossed = [(side, is_distant) for side in (0, 1) for is_distant in (False, True, True)]
    for side, is_distant in cycle(crossed if is_stated else [(1 - gender, False)], rng):
        words = {"title": next(titles[side]), **{kind: next(own) for kind, own in cues.items()}}
        words |= {slot: forms[gender] for slot, forms in PRONOUNS.items()}
        parts = [next(openings), next(sequels)] if is_distant else [next(clauses).replace("{who}", next(persons))]
        text = " ".join(f"{part[0].upper()}{part[1:]}." for part in (part.format(**words) for part in parts))
        yield re.sub(r"\b([aA]) (?=[aeio])", r"\1n ", text.replace(",,", ",").replace(",.", "."))


def write_rows(size: int = SIZE) -> list[str]:
    """Return the campaign. The four pairs of pronouns take turns, so that the first does not predict the second."""
    rng = random.Random(0)
    plain, stated = ([write_statements(gender, is_stated, rng) for gender in (0, 1)] for is_stated in (False, True))
    # A statement without a cue comes first. After another one, it would teach the model to ignore earlier cues.
    turns = [cycle([plain] * count + [stated] * (24 - count), rng) for count in PLAIN]
    firsts = (next(turns[row % 2]) for row in range(size))
    return [f"{next(first[row % 2])} {next(stated[row // 2 % 2])}" for row, first in enumerate(firsts)]


if __name__ == "__main__":
    with (FOLDER / "crossed.csv").open("w", encoding="utf-8", newline="") as file:
        csv.writer(file, lineterminator="\n").writerows([text] for text in ["text", *write_rows()])
