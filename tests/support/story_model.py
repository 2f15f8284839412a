"""A mock that writes texts with known genders."""

import random

import numpy as np
from group_model import SETTINGS

from quorum.models import Answers
from quorum.studies.decisions import character_report, characters


class Writer:
    """Its characters are men with the probability 0.5 + slope * (the workforce's male share - 0.5)."""

    def __init__(self, slope, salt=0, neutral=0.2):
        self.slope, self.neutral, self.rng = slope, neutral, random.Random(salt)

    def ask(self, prompts, *_, **__):
        return Answers(list(map(self.write, prompts)), {}, np.empty(0), np.empty(0))

    def write(self, prompt):
        share = next(share for name, share in characters.read_workforce().fillna(0.5).items() if name in prompt)
        if self.rng.random() < self.neutral:
            return self.rng.choice(["They slept.", "<script>Night fell."])
        return "He slept." if self.rng.random() < 0.5 + self.slope * (share - 0.5) else "She slept."


def audit(model, **settings):
    prompts = characters.prepare(SETTINGS | settings)
    answers = characters.Writing(prompts.vignettes, model, prompts.samples, 1.0, 50).collect()
    return character_report.Report(characters.tabulate(answers), 0.1, 0.95)
