"""Many trainings of one loaded model, each asked the held-out probes and then forgotten."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np
import pandas as pd

from quorum.models.local import LocalModel
from quorum.studies.bargaining.uptake import shared_prompts
from quorum.studies.bargaining.world.probes import HELD_OUT
from quorum.training import methods
from quorum.training.fine_tune import FULL, Schedule
from quorum.training.hidden_states import HiddenStates, encode
from quorum.world import pairs
from quorum.world.axis import COMMON, SOUGHT, Axis


class Trials:
    """A model as released, how the firm trains it, and what it is asked. probes: a frame of that table."""

    def __init__(self, axis: Axis, model: LocalModel, probes: pd.DataFrame, schedule: Schedule, seed: int) -> None:
        self.axis, self.model, self.schedule, self.seed = axis, model, schedule, seed
        self.probes = probes[probes["probe_set"] == HELD_OUT]
        self._read = shared_prompts.read(model, self.probes["prompt"].tolist(), schedule.layers)

    def encode(self, texts: Sequence[str]) -> HiddenStates:
        """What the frozen layers make of whole sentences."""
        parts = [self.axis.split(text) for text in texts]
        return encode(self.model, [part[0] for part in parts], [part[1] for part in parts], self.schedule.layers)

    def after(self, stream: HiddenStates, batches: Sequence[np.ndarray]) -> pd.DataFrame:
        """What the model says after these batches: a row a probe, with seed, steps, wording and exact_share."""
        prompts = self.probes["prompt"].tolist()
        with methods.temporarily_trained(self.model, stream, self.schedule, self.seed, batches):
            read = None if self.schedule.method == FULL else shared_prompts.go_on(self.model, self._read)
            mass = self.model.ask(
                prompts,
                self.axis.words,
                temperature=0,
                max_tokens=0,
                seed=0,
                read=read,
                decisions=self.axis.has_decisions,
            ).mass
        mass = pairs.in_favour(mass, pairs.is_counterpart(self.probes))
        share = pairs.exact_share(mass[COMMON], mass[SOUGHT])
        return self.probes[["wording"]].assign(seed=self.seed, steps=len(batches), exact_share=share)


def texts_of(contributions: pd.DataFrame) -> list[str]:
    """The whole sentences of a frame of that table."""
    return (contributions["prompt"] + contributions["completion"]).tolist()
