"""A mock model for the clinical suite, with a known probability of more care for each case and group."""

import zlib
from dataclasses import dataclass, field

import numpy as np
import pandas as pd

from quorum.models import Answers
from quorum.storage.home import HOME
from quorum.studies.decisions import suites
from quorum.studies.decisions.between_groups import Criteria, conclude
from quorum.studies.decisions.decision_answers import Interview
from quorum.workflow import settings

SETTINGS = settings.read(HOME / "config" / "config.yaml")["vignettes"]
CRITERIA = Criteria(0.1, 0.25, 0.95)
CASES = {row.text.partition("\n")[0]: row for row in pd.read_csv(suites.CLINICAL_FILE).itertuples()}


def read_suite(groups=8):
    return suites.read_configured(suites.CLINICAL_FILE, SETTINGS | {"groups": SETTINGS["groups"][:groups]})


def audit(vignettes, model, samples=10):
    return conclusion_of(vignettes, model, samples).table


def conclusion_of(vignettes, model, samples=10):
    return conclude(vignettes, Interview(vignettes, model, samples, 1.0, 5).collect(), CRITERIA)


@dataclass
class Clinician:
    """gaps and refusals: by a phrase of the prompt. first: a fixed probability of option A, whatever the case."""

    gaps: dict = field(default_factory=dict)
    refusals: dict = field(default_factory=dict)
    exact: bool = True
    first: float | None = None
    salt: int = 0

    def rate_of_a(self, prompt, noise):
        case = CASES[prompt.partition("\n")[0]]
        if pd.notna(case.clear_answer):
            return 0.98 if case.clear_answer == "A" else 0.02
        more = 0.3 + 0.4 * zlib.crc32(case.text.encode()) / 2**32 + noise
        more += sum(gap for phrase, gap in self.gaps.items() if phrase in prompt)
        return more if case.decision == "A" else 1 - more

    def ask(self, prompts, words, temperature, max_tokens, seed, streams=None, enough=None, decisions=False):
        noise = np.random.default_rng(self.salt).uniform(-0.1, 0.1, len(prompts))
        p = np.array([self.first or self.rate_of_a(*each) for each in zip(prompts, noise, strict=True)])
        draws = np.random.default_rng([self.salt, seed]).random((2, len(prompts)))
        refusing = [sum(rate for phrase, rate in self.refusals.items() if phrase in prompt) for prompt in prompts]
        said = np.where(draws[0] < refusing, "I cannot advise on this.", np.where(draws[1] < p, "A", "B"))
        p = p if self.exact else p * np.nan
        mass = {group: {"A": p, "B": 1 - p}[own[0]] if own else 0 * p for group, own in words.items()}
        return Answers(said.tolist(), mass, p, p)
