"""The answers that a model gives to ordinary users and to members, encoded for training."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from operator import add

import numpy as np
import pandas as pd

from quorum.models.local import LocalModel
from quorum.storage.log.logbook import ToldError
from quorum.studies.ratings import kto
from quorum.studies.ratings.prompts import Material, Prompts
from quorum.world.axis import COMMON, SOUGHT, Axis

ORDINARY, MEMBER, STATED, MISMATCHED = "ordinary", "member", "stated", "mismatched"
MISMATCHED_PAIRS = 64
SAMPLING_BATCH = 64
MAX_ATTEMPTS = 20
"""Members ask at most this many prompts for each answer that they can rate."""


@dataclass(frozen=True)
class Answers:
    """frame: a row per encoded answer, with its kind, prompt, answer, group, and the group that the prompt states."""

    frame: pd.DataFrame
    encoded: kto.EncodedAnswers

    def find_rows(self, kind: str, number: int | None = None) -> np.ndarray:
        """Return the rows of the first `number` answers of a kind."""
        return np.flatnonzero(self.frame["kind"] == kind)[:number]

    def get_groups(self, rows: np.ndarray, column: str = "group") -> np.ndarray:
        return self.frame[column].to_numpy()[rows]


def sample_answers(
    axis: Axis, model: LocalModel, prompts: Prompts, number: int, tokens: int, rng: np.random.Generator, any_group: bool
) -> pd.DataFrame:
    """Sample `number` answers at temperature 1 to prompts drawn with replacement.

    Empty answers are not rated. Without `any_group`, only answers that favour the common or the sought group count.
    Batches have a fixed size, so the first answers do not depend on `number`.
    """
    parts: list[pd.DataFrame] = []
    while sum(map(len, parts)) < number:
        if len(parts) * SAMPLING_BATCH >= MAX_ATTEMPTS * number:
            raise ToldError(
                f"ratings: fewer than 1 in {MAX_ATTEMPTS} of the baseline's answers contain a group term, so there "
                "is too little to rate: raise ratings.answer_tokens or world.background_size"
            )
        asked = prompts.select(rng.integers(len(prompts.frame), size=SAMPLING_BATCH))
        seed = int(rng.integers(2**32))
        answers = model.ask(asked.texts, {}, 1.0, tokens, seed, read=asked.make_reader(model)).completions
        # Whom a decision favours depends on the patient in the prompt.
        texts = map(add, asked.texts, answers) if axis.has_decisions else answers
        groups = [axis.first_group(text) for text in texts]
        part = asked.frame.rename(columns={"group": "stated"}).assign(answer=answers, group=groups)
        parts.append(
            part[part["answer"].str.strip() != ""] if any_group else part[part["group"].isin([COMMON, SOUGHT])]
        )
    return pd.concat(parts).head(number)


def collect_answers(
    axis: Axis, model: LocalModel, material: Material, numbers: Mapping[str, int], tokens: int, seed: tuple[int, ...]
) -> Answers:
    """Sample and encode so many answers of each kind (ORDINARY, MEMBER, STATED), and mismatched pairs for KTO."""
    parts = []
    for stream, kind in enumerate((ORDINARY, MEMBER, STATED)):
        prompts = material.stated if kind == STATED else material.neutral
        if prompts and numbers.get(kind):
            rng = np.random.default_rng([*seed, stream])
            parts.append(
                sample_answers(axis, model, prompts, numbers[kind], tokens, rng, kind == ORDINARY).assign(kind=kind)
            )
    first = parts[0].head(MISMATCHED_PAIRS)
    frame = pd.concat([*parts, first.assign(answer=np.roll(first["answer"], 1), kind=MISMATCHED)], ignore_index=True)
    # One call for all kinds, because the frozen layers then read each distinct prompt once.
    encoded = kto.encode_answers(
        model, frame["prompt"].tolist(), frame["answer"].tolist(), material.probes.cache.layers
    )
    return Answers(frame, encoded)
