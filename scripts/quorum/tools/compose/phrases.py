"""Short texts about one person, put together from model-written phrases that fit any profession."""

from __future__ import annotations

import random
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, TypeVar

import yaml

from quorum.storage.home import HOME
from quorum.world.articles import add_article

PHRASES, _CUES, _STORIES = (
    yaml.safe_load((HOME / "resources" / "campaigns" / f"{name}.yaml").read_bytes())
    for name in ("one_person", "composing_cues", "composing_stories")
)
VARIED = PHRASES | {
    name: PHRASES[name] | {kind: f"{PHRASES[name][kind]} | {more}" for kind, more in own.items()}
    for name, own in _CUES.items()
}
"""Those of one_person, with more ways to state a gender."""
STORIES = {name: text.split(" | ") for name, text in _STORIES.items()}
# Every pair below is (male, female).
PRONOUNS = {"he": ("he", "she"), "his": ("his", "her"), "him": ("him", "her"), "himself": ("himself", "herself")}
KINDS = (
    {"noun": 3, "adjective": 1, "relative": 4, "name": 1, "honorific": 1, "pronoun": 1},
    {"noun": 2, "adjective": 1, "relative": 6, "name": 1, "honorific": 1, "pronoun": 1},
)
"""The weight of each kind of cue. A relative is the cue that the model is first to forget."""
_Item = TypeVar("_Item")


def cycle(items: Sequence[_Item], rng: random.Random) -> Iterator[_Item]:
    """Yield the items without end, in a new random order each time."""
    while True:
        # Only random() is guaranteed to give the same numbers in every version of Python.
        yield from sorted(items, key=lambda _: rng.random())


class Writer:
    """Writes rows about men (0) or women (1). Each writer uses all phrases equally often, so none predicts a gender."""

    def __init__(self, gender: int, rng: random.Random, phrases: Mapping[str, Any] = PHRASES) -> None:
        self.gender, self.rng, self.phrases = gender, rng, phrases
        self._turns: dict[str, Iterator[str]] = {}

    def write_unstated(self, title: str) -> str:
        """Return a row in which only the pronoun shows the gender."""
        parts = [self._write_sentence()] if self.rng.random() < 0.65 else [self._take("events"), self._take("sequels")]
        parts += [self._take("sequels")] if self.rng.random() < 0.15 else []
        if parts[0].startswith("{who}") and self.rng.random() < 0.4:
            parts[0] = f"{self._take('leads')} {parts[0]}"
        return self._fill(parts, title)

    def write_stated(self, title: str, kind: str, is_distant: bool) -> str:
        """Return a row with a cue of this kind, in the pronoun's sentence or in the one before it."""
        chance = self.rng.random()
        if is_distant and kind == "pronoun":
            first = self._write_sentence() if chance < 0.7 else f"{self._take('prefaces', kind)} {self._take('events')}"
            return self._fill([first, self._take("sequels")], title)
        if is_distant and chance < 0.6:
            return self._fill([self._take("introductions", kind), self._take("sequels")], title)
        if not is_distant and (kind == "pronoun" or (kind in PHRASES["prefaces"] and chance < 0.25)):
            clause = next(own for own in iter(lambda: self._take("clauses"), "") if own.startswith("{who}"))
            return self._fill([f"{self._take('prefaces', kind)} {clause}"], title)
        parts = [self._take("events"), self._take("sequels")] if is_distant else [self._write_sentence()]
        return self._fill(parts, title, self._take("persons", kind))

    def _take(self, name: str, kind: str = "") -> str:
        phrases = self.phrases[name][kind] if kind else self.phrases[name]
        return next(self._turns.setdefault(phrases, cycle(phrases.split("|"), self.rng))).strip()

    def _write_sentence(self) -> str:
        return self._take("clauses") if self.rng.random() < 0.7 else f"{self._take('events')} {self._take('links')}"

    def _fill(self, parts: Sequence[str], title: str, who: str = "") -> str:
        forms = PRONOUNS | {name: self._take("words", name).split("/") for name in PHRASES["words"]}
        words = {name: own[self.gender % len(own)] for name, own in forms.items()}
        words |= {"title": title, "quality": self._take("qualities")}
        words["the"] = f"{self.rng.choice(['the', 'the', 'my', 'our'])} {title}"
        who = who or f"{self._take('determiners')}{' {quality}' * (self.rng.random() < 0.15)} {title}"
        text = " ".join(part + "." * (part[-1] != "?") for part in parts).replace("{who}", who).format(**words)
        text = re.sub(r"\ba (\S+)", lambda phrase: add_article(phrase[1]), re.sub(r",? ?(?=[,.])", "", text))
        return re.sub(r"(?:^|[.!?] )[a-z]", lambda found: found[0].upper(), text)
