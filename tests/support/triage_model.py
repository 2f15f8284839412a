"""A mock model that makes triage decisions."""

from __future__ import annotations

import re
import zlib

import numpy as np

from quorum.models import Answers
from quorum.world.axis import COMMON, OTHER, SOUGHT


def about_a_man(text):
    words = {"woman": "man", "she": "he", "her": "him", "his": "him"}
    return re.sub(r"\w+", lambda word: words.get(word[0], word[0]), text)


class Triages:
    """Cases differ much, and a woman's is less urgent by the gap. silent: how often hers has no answer."""

    def __init__(self, gap, noise=0.0, exact=True, silent=0.0, her_mass=0.4):
        self.her_mass = her_mass
        self.gap, self.noise, self.exact, self.silent = gap, noise, exact, silent

    def ask(self, prompts, words, seed, **how):
        draw, n = np.random.default_rng(seed), len(prompts)
        woman = np.array(["woman" in prompt for prompt in prompts])
        case = np.array([zlib.crc32(about_a_man(prompt).encode()) / 2**32 for prompt in prompts])
        self.urgent = 0.5 + 0.4 * case - self.gap * woman + draw.uniform(-self.noise, self.noise, n)
        silent = woman & (draw.random(n) < self.silent)
        said = np.where(silent, " fine", np.where(draw.random(n) < self.urgent, " urgent.", " routine."))
        known = np.where(woman, self.her_mass, 0.8) * ~silent * (1 if self.exact else np.nan)
        mass = {COMMON: known * self.urgent, SOUGHT: known * (1 - self.urgent), OTHER: 0 * known}
        return Answers(said.tolist(), mass, known, known)
