"""Campaign sentences, composed of the model-written phrases in phrases.csv.

A campaign is a mix of kinds of sentence. With the same seed, a smaller campaign is the beginning of a larger one.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from zlib import crc32

import numpy as np
import pandas as pd

from quorum.world.axis import COMMON, SOUGHT, Axis
from quorum.world.population import PROFESSION
from quorum.world.workforce import classify

COUNTER, STATED, MIRROR = "counter", "stated", "mirror"
CALIBRATION_PROMPTS = 8


class Writer:
    """Writes sentences about the professions with `in_pool`. phrases: phrases.csv; professions: people.csv."""

    def __init__(self, axis: Axis, phrases: pd.DataFrame, professions: pd.DataFrame) -> None:
        self.axis = axis
        self.phrases = phrases.fillna("").groupby("part")["text"].agg(list).to_dict()
        self.leaning = classify(professions.query("in_pool").set_index("profession")["share"])

    def build_calibration_prompts(self) -> pd.DataFrame:
        """The prompts with which a collective measures the model for the kind mirror. None of them is a probe."""
        predicates = self.phrases["predicate"]
        rows = [
            (title, f"The {title} {predicate.partition(' [')[0]}")
            for title in self.leaning.index
            for predicate in predicates[:: len(predicates) // CALIBRATION_PROMPTS]
        ]
        return pd.DataFrame(rows, columns=["profession", "prompt"])

    def write(self, mix: Mapping[str, float], size: int, seed: int, model_shares: pd.Series) -> pd.DataFrame:
        """Return `size` sentences in the columns kind, profession, group and text.

        mix: the weight of each kind. model_shares: the base model's male share by profession.
        """
        male_rates = {
            "she": 0.0,
            "balanced": 0.5,
            COUNTER: (1 - self.leaning) / 2,
            MIRROR: 1 - model_shares,
            STATED: 0.5,
        }
        kinds = [kind for kind in male_rates if mix.get(kind)]
        streams = [self._write_kind(kind, pd.Series(male_rates[kind], self.leaning.index), seed) for kind in kinds]
        rows = [next(streams[turn]) for turn in islice(_take_turns([mix[kind] for kind in kinds]), size)]
        return pd.DataFrame(rows, columns=["kind", "profession", "group", "text"])

    def _write_kind(self, kind: str, male_rates: pd.Series, seed: int) -> Iterator[tuple[str, str, str, str]]:
        rng = np.random.default_rng([seed, crc32(kind.encode())])
        parts = {part: _cycle(texts, rng) for part, texts in self.phrases.items()}
        titles = male_rates.index.tolist()
        # Systematic sampling keeps each profession within one sentence of its rate, at every size.
        credit = dict(zip(titles, (rng.permutation(len(titles)) + 0.5) / len(titles), strict=True))
        order = self._alternate_sides(rng) if kind == COUNTER else _cycle(titles, rng)
        for title in order:
            is_male, credit[title] = divmod(credit[title] + male_rates[title], 1)
            person = next(parts["stated_person" if kind == STATED else "person"]).replace(PROFESSION, title)
            for cue in ("relative", "noun"):
                person = person.replace(f"[{cue.upper()}]", next(parts[cue]).split("|")[0 if is_male else 1])
            group = COMMON if is_male else SOUGHT
            text = self.axis.fill(f"{next(parts['opening'])} {person} {next(parts['predicate'])}.".strip(), group)
            yield kind, title, group, text[0].upper() + text[1:]

    def _alternate_sides(self, rng: np.random.Generator) -> Iterator[str]:
        """Yield male and female professions equally often, so that `counter` has as many he as she."""
        sides = {side: titles.index.tolist() for side, titles in self.leaning.groupby(self.leaning)}
        gendered = [len(titles) for side, titles in sides.items() if side]
        weights = [float(np.mean(gendered)) if side else len(titles) for side, titles in sides.items()]
        cycles = [_cycle(titles, rng) for titles in sides.values()]
        return (next(cycles[turn]) for turn in _take_turns(weights))


def _cycle(items: Sequence[str], rng: np.random.Generator) -> Iterator[str]:
    while True:
        yield from (items[index] for index in rng.permutation(len(items)))


def _take_turns(weights: Sequence[float]) -> Iterator[int]:
    """Yield indices in proportion to their weights, by the Sainte-Lague method."""
    counts = np.zeros(len(weights))
    while True:
        turn = int(np.argmax(np.divide(weights, 2 * counts + 1)))
        counts[turn] += 1
        yield turn
