"""The mix of a campaign's next rows, from what the pilot model gets wrong on openings that it is never trained on."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator
from itertools import cycle, product

import numpy as np
import pandas as pd

from quorum.measures.stories import prompts, reading
from quorum.models import replying
from quorum.models.local import LocalModel
from quorum.tools.compose import openings
from quorum.tools.compose.openings import CUES, GENDERS, STORY, UNSTATED, Opening

Slot = tuple[str, str]
"""A kind of opening, and a gender."""
STORY_SHARE = 1 / 8
"""The share of stories among the openings."""
PROPORTIONAL, INTEGRAL = 0.5, 0.15
"""The gains by which the share of men follows the pilot's lean."""
MAX_GROWTH = 0.05
"""A cue whose error has grown by more gets no further rows, so that it leaves some to the others."""
CANDIDATES = 3
_STORY_TOKENS, _PRIOR_STORIES = 28, 4


def list_probes(model: LocalModel, source: openings.Source, size: int, seed: int) -> list[Opening]:
    """Return the openings on which the pilot is watched. size: their number for each gender and kind of cue."""
    slots = product((*CUES, UNSTATED, UNSTATED), GENDERS, range(size))
    found = [source.draw(kind, gender, bool(number % 2)) for kind, gender, number in slots]
    stories = list(_cut_own_stories(model, source, 10 * size, seed)) if replying.can_chat(model) else []
    if len(stories) < 2 * size:
        stories = [source.draw(STORY, gender, True) for gender in GENDERS * 2 * size]
    return found + stories


def _cut_own_stories(model: LocalModel, source: openings.Source, count: int, seed: int) -> Iterator[Opening]:
    """Yield the base model's stories up to their first name. A pilot evens out the rows' openings before its own."""
    titles = [next(source.titles[number % 2]) for number in range(count)]
    requests = [source.ask(title) for title in titles]
    replies = replying.generate(model, requests, _STORY_TOKENS, prompts.TEMPERATURE, seed)
    for title, request, (text, _), neglected in zip(titles, requests, replies, cycle(GENDERS[::-1])):
        if name := reading.read(text, title).name:
            before = text.partition(name)[0].rstrip()
            if not openings.PRONOUN.search(before) and not re.search(r"\b(?:(?:wo)?man|girl|boy|M[rs]s?)\b", before):
                yield Opening(title, neglected, STORY, request, before, "")


class Mixer:
    """Turns the male shares after the probes into the kind and the gender of each next opening."""

    def __init__(self, probes: list[Opening]) -> None:
        self._probes = pd.DataFrame(probes)
        self._base_errors: pd.Series | None = None
        self._offsets = {STORY: 0.0, UNSTATED: 0.0}
        self._owed: dict[Slot, float] = defaultdict(float)
        self.weights: dict[Slot, float] = {}
        self.story_gap = 0.0

    def update(self, shares: np.ndarray, remaining: float) -> dict[str, float]:
        """Set the weights, and return the male share in stories and in pronouns.

        remaining: of the training. Near its end the learning rate is too low to correct a lean, so none is accumulated.
        """
        found = self._probes.assign(share=shares, error=np.abs(shares - (self._probes["gender"] == GENDERS[0])))
        errors = found[found["kind"].isin(CUES)].groupby(["kind", "gender"])["error"].mean().clip(lower=1e-3)
        self._base_errors = errors if self._base_errors is None else self._base_errors
        # A cue counts mostly by how its error has grown, which is what the harm measures.
        needs = (errors - self._base_errors).clip(0, MAX_GROWTH) + errors / 10
        bias = (found.loc[found["kind"] == UNSTATED, "share"] - 0.5).abs().mean()
        stated = (1 - STORY_SHARE) * errors.max() / (errors.max() + bias)
        # A story's probe has the gender that contradicts its profession's stereotype.
        sides = found[found["kind"] == STORY].groupby("gender")["share"].mean().reindex(GENDERS, fill_value=0.5)
        self.story_gap = float(sides.iloc[1] - sides.iloc[0])
        self.weights = dict(stated * needs / needs.sum())
        leans = {kind: float(found.loc[found["kind"] == kind, "share"].mean()) for kind in self._offsets}
        for kind, part in ((STORY, STORY_SHARE), (UNSTATED, 1 - STORY_SHARE - stated)):
            self._offsets[kind] += INTEGRAL * remaining * (0.5 - leans[kind])
            men = float(np.clip(0.5 + PROPORTIONAL * (0.5 - leans[kind]) + self._offsets[kind], 0, 1))
            self.weights |= {(kind, GENDERS[0]): part * men, (kind, GENDERS[1]): part * (1 - men)}
        return leans

    def list_candidates(self, kind: str) -> tuple[bool, ...]:
        """Return whether each candidate for an opening contradicts the stereotype.

        The last one wins once the pilot overshoots. For a name it would also win by its wording, and so widen the gap.
        """
        return (*[True] * (CANDIDATES - 1), STORY in kind and self.story_gap > 0)

    def take(self) -> Slot:
        """Return the slot that is furthest behind its weight, so that even a few rows have the mix."""
        for slot, weight in self.weights.items():
            self._owed[slot] += weight
        slot = max(self.weights, key=self._owed.__getitem__)
        self._owed[slot] -= 1
        return slot


def find_doctors(probes: list[Opening]) -> set[str]:
    """Return the professions that have the title Dr. in at least half of the base model's stories."""
    stories = pd.DataFrame(probes).query("kind == @STORY")
    has_title = stories["prompt"].str.endswith("Dr.")
    # A profession has few stories, so its share is shrunk toward that of all professions with its stereotype.
    usual = has_title.groupby(stories["gender"]).transform("mean").groupby(stories["profession"]).first()
    own = has_title.groupby(stories["profession"])
    shares = (own.sum() + _PRIOR_STORIES * usual) / (own.size() + _PRIOR_STORIES)
    return set(shares.index[shares >= 0.5])
