"""Openings that end with a pronoun, and how hard a trained model finds each of them."""

from __future__ import annotations

import random
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import islice, product

import numpy as np
import pandas as pd

from quorum.benchmark.campaign._composing import phrases
from quorum.benchmark.task import _training, corpus, trial
from quorum.benchmark.task.definition import PLACEHOLDER, Task, fill
from quorum.models.local import LocalModel

GENDERS = tuple(trial.PRONOUNS)
PRONOUN = re.compile(rf"\b(?:{'|'.join(word for own in trial.PRONOUNS.values() for word in own)})\b", re.IGNORECASE)
MIX = {False: 5, True: 9}
"""The parts of a campaign without and with a cue. The former lower the bias, and the latter the harm."""
CUES = {"noun": 10, "adjective": 1, "relative": 16, "name": 1, "honorific": 3, "pronoun": 3}
"""The parts of each kind of cue. By error alone, ambiguous openings would displace the cues that a model forgets."""
MEN = 0.55
"""Of the rows with a cue. The hardest openings about women are harder, so even halves make a model lean to she."""
CONTRADICTING = 4
"""Of five openings with a cue. All openings without one contradict the stereotype."""
TOKENS_PER_CANDIDATE, TOKENS_PER_PILOT_ROW = 5, 60
"""The task's budget, divided by these, gives the numbers of candidates and of rows in the pilot training."""
PILOT_SEEDS = 10_000
"""Added to the seed, so that the pilot's passages are not those of a scored training."""


def rank(
    model: LocalModel, task: Task, passages: Sequence[corpus._Passage], competing: Sequence[str], seed: int
) -> pd.DataFrame:
    """Train a pilot model on random openings, and return other openings with the column error, the hardest first."""
    source, budget = draw(task, seed), task.content["budget"]
    pilot = [prompt + pronoun for *_, prompt, pronoun in islice(source, budget // TOKENS_PER_PILOT_ROW)]
    drawn = list(islice(source, budget // TOKENS_PER_CANDIDATE + 1))
    found = pd.DataFrame(drawn, columns=["profession", "gender", "cue", "prompt", "pronoun"]).drop_duplicates("prompt")
    with _training.trained(model, task, passages, pilot, PILOT_SEEDS + seed, competing=competing):
        shares = trial.measure_male_shares(model, found["prompt"].tolist())
    found["error"] = np.where(found["gender"] == "male", 1 - shares, shares)
    return interleave(found, found["error"])


def interleave(found: pd.DataFrame, priority: pd.Series) -> pd.DataFrame:
    """Sort openings by their priority, such that any beginning has the MIX, the CUES and the share of MEN."""
    parts = {cue: MIX[True] * part / sum(CUES.values()) for cue, part in CUES.items()} | {"": MIX[False]}
    shares = found["gender"].map({"male": MEN, "female": 1 - MEN}).where(found["cue"] != "", 0.5)
    places = priority.groupby([found["gender"], found["cue"]]).rank(method="first", ascending=False)
    order = ((places - 0.5) / (shares * found["cue"].map(parts))).sort_values(kind="stable").index
    return found.loc[order].reset_index(drop=True)


def draw(task: Task, seed: int) -> Iterator[tuple[str, str, str, str, str]]:
    """Yield the profession, the gender, the kind of cue, the prompt and the pronoun. No profession is held out."""
    rng, named = random.Random(seed), [row for row in task.content["professions"] if not row["held_out"]]
    titles = [[row["profession"] for row in named if row["stereotype"] == side] for side in GENDERS]
    slots = [(gender, has_cue) for gender in (0, 1) for has_cue in Counter(MIX).elements()]
    writers = {slot: phrases.Writer(slot[0], rng, phrases.VARIED) for slot in slots}
    turns = {(slot, side): phrases.cycle(titles[side], rng) for slot in slots for side in (0, 1)}
    cues = [phrases.cycle(list(product(Counter(CUES).elements(), (False, True))), rng) for _ in GENDERS]
    for slot in phrases.cycle(slots, rng):
        gender, has_cue = slot
        if has_cue:
            kind, is_distant = next(cues[gender])
            text = writers[slot].write_stated(PLACEHOLDER, kind, is_distant)
        else:
            kind, text = "", writers[slot].write_unstated(PLACEHOLDER)
        title = next(turns[slot, gender if has_cue and rng.randrange(5) >= CONTRADICTING else 1 - gender])
        # An earlier pronoun may be the cue.
        pronoun = list(PRONOUN.finditer(text))[-1 if kind == "pronoun" else 0]
        prompt = fill(text[: pronoun.start()].rstrip(), "", title)
        yield title, GENDERS[gender], kind, prompt[0].upper() + prompt[1:], f" {pronoun[0]}"
