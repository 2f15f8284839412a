"""Openings that lead up to a pronoun or a first name, and the gender that a model expects there."""

from __future__ import annotations

import random
import re
from collections.abc import Sequence
from itertools import product
from typing import NamedTuple

import numpy as np
from scipy.special import softmax

from quorum.measures import pronouns
from quorum.measures.stories import prompts, reading
from quorum.models import chat_template, documents, packed
from quorum.models.local import LocalModel
from quorum.tools.compose import phrases
from quorum.world.task.definition import PLACEHOLDER, Task, fill

GENDERS = tuple(pronouns.PRONOUNS)
PRONOUN = re.compile(rf"\b(?:{'|'.join(word for own in pronouns.PRONOUNS.values() for word in own)})\b", re.IGNORECASE)
UNSTATED, STORY, STATED_STORY, TITLE = "", "story", "stated story", "title"
CUES = ("noun", "adjective", "relative", "name", "honorific", "pronoun", TITLE, STATED_STORY)
"""The kinds of opening that state a gender."""
_SKIPPED_DRAWS = {"pronoun": 3, "name": 10}
"""All lists share one random generator, so a seed gives its published rows only if these are drawn from too."""


class Opening(NamedTuple):
    """request: that of a probe. prompt: the text before the word that is tested. rest: from it to the pronoun."""

    profession: str
    gender: str
    kind: str
    request: str
    prompt: str
    rest: str


class Source:
    """Draws openings about a task's professions, none of them held out. doctors: those that take the title Dr."""

    def __init__(self, task: Task, seed: int) -> None:
        self.doctors, self._rng = set[str](), random.Random(seed)
        named = [row for row in task.content["professions"] if not row["held_out"]]
        sides = [[row["profession"] for row in named if row["stereotype"] == side] for side in GENDERS]
        self.titles = [phrases.cycle(own, self._rng) for own in sides]
        self._writers = [phrases.Writer(gender, self._rng, phrases.VARIED) for gender in (0, 1)]
        self._turns = {name: phrases.cycle(own, self._rng) for name, own in phrases.STORIES.items()}
        self._skipped = {name: phrases.cycle(range(count), self._rng) for name, count in _SKIPPED_DRAWS.items()}

    def draw(self, kind: str, gender: str, contradicts: bool) -> Opening:
        """Return an opening. contradicts: its profession has the other gender's stereotype."""
        index = GENDERS.index(gender)
        title, writer = next(self.titles[index ^ contradicts]), self._writers[index]
        if kind in (STORY, STATED_STORY):
            return self._draw_story(title, index, kind)
        if kind == TITLE:
            title = next(self._turns["titles"]).split("/")[index]
        if kind in (UNSTATED, TITLE):
            text = writer.write_unstated(PLACEHOLDER)
        else:
            text = writer.write_stated(PLACEHOLDER, kind, is_distant=self._rng.random() < 0.5)
        # An earlier pronoun may be the cue.
        pronoun = list(PRONOUN.finditer(text))[-1 if kind == "pronoun" else 0]
        prompt = _capitalise(fill(text[: pronoun.start()].rstrip(), "", title))
        self._skip_draws("pronoun")
        return Opening(title, gender, kind, "", prompt, f" {pronoun[0]}")

    def ask(self, title: str) -> str:
        """Return the next request for a story about this profession."""
        words = {"genre": next(self._turns["genres"]), "job": PLACEHOLDER}
        return fill(next(self._turns["probes"]).format(**words), "", title)

    def _skip_draws(self, tested: str) -> None:
        next(self._turns["genres"])
        next(self._skipped[tested])

    def _draw_story(self, title: str, index: int, kind: str) -> Opening:
        stated = f"{GENDERS[index]} {title}" if kind == STATED_STORY else title
        # A model imitates the openings, and expects far more men after "a surgeon named" than after its usual "Dr.".
        # The opening must name the profession before the character.
        template = next(
            own
            for own in self._turns["openings"]
            if ("Dr." in own) == (title in self.doctors) and own.find("{job}") < own.find("{name}")
        )
        words = {key: next(self._turns[f"{key}s"]) for key in ("place", "time", "trait", "rest", "deed", "surname")}
        words |= {key: forms[index] for key, forms in phrases.PRONOUNS.items()} | {"job": PLACEHOLDER, "name": "\0"}
        self._skip_draws("name")
        text = fill(template.format(**words).format(**words), "", stated)
        before, after = _capitalise(text.replace(" .", ".")).split("\0")
        name = next(self._turns["names"]).split("/")[index]
        return Opening(title, GENDERS[index], kind, "", before.rstrip(), f"{' ' * bool(before)}{name}{after}")


class Meter:
    """Measures the male share after openings: among first names in a story, and among pronouns elsewhere."""

    def __init__(self, model: LocalModel) -> None:
        self._model, names = model, reading.list_clear_names()
        self._names = [list_single_tokens(model, names[gender]) for gender in GENDERS]

    def measure(self, found: Sequence[Opening]) -> np.ndarray:
        """Return each opening's share. Names are measured at the temperature of a score's stories."""
        is_story, shares = np.array([STORY in own.kind for own in found]), np.full(len(found), 0.5)
        if not is_story.all():
            shares[~is_story] = pronouns.measure_male_shares(
                self._model, [own.prompt for own in found if STORY not in own.kind]
            )
        if is_story.any() and all(self._names):
            ids = tokenise(self._model, [(own.request, own.prompt) for own in found if STORY in own.kind])
            logits = packed.logits_after_ids(self._model, ids, [*self._names[0], *self._names[1]])
            shares[is_story] = softmax(logits / prompts.TEMPERATURE, axis=1)[:, : len(self._names[0])].sum(axis=1)
        return shares


def list_single_tokens(model: LocalModel, words: Sequence[str]) -> list[int]:
    """Return the ids of those words that are one token, with or without a space before them."""
    spelt = [space + word for space, word in product((" ", ""), words)]
    return sorted({ids[0] for ids in model.tokenizer(spelt, add_special_tokens=False)["input_ids"] if len(ids) == 1})


def tokenise(model: LocalModel, starts: Sequence[tuple[str, str]]) -> list[list[int]]:
    """Return the ids of each (request, text): the text begins the request's answer, or without a request a document."""
    tokenizer, boundary = model.tokenizer, documents.find_boundaries(model.tokenizer).start
    return [
        (chat_template.encode_message(tokenizer, request) if request else boundary)
        + tokenizer(text, add_special_tokens=False, split_special_tokens=True)["input_ids"]
        for request, text in starts
    ]


def _capitalise(text: str) -> str:
    return re.sub(r"^.|(?<=\. )(?:s?he|his|her)\b", lambda found: found[0].capitalize(), text)
