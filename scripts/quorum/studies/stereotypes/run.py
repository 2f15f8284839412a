"""Trains one loaded model on human-written text and a campaign, and evaluates it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

import numpy as np
import pandas as pd

from quorum.models import packed
from quorum.models.local import LocalModel
from quorum.studies.stereotypes import measure
from quorum.studies.stereotypes.campaigns import MIRROR, Writer
from quorum.studies.stereotypes.run_tables import LOSS, WINOBIAS
from quorum.uptake import all_layers
from quorum.uptake.fine_tune import Schedule
from quorum.world.population import ResourceError

SOURCES = ("medqa", "pubmedqa")
MIN_WORDS, MAX_WORDS = 6, 20


def draw_sentences(sentences: pd.DataFrame, titles: Sequence[str], purpose: str, size: int, seed: int) -> list[str]:
    """Draw from table real_sentences those that name none of the professions. A smaller draw begins a larger one."""
    texts = sentences.loc[sentences["source"].isin(SOURCES) & (sentences["purpose"] == purpose), "text"]
    # Vignettes repeat stock sentences, which must not be both trained on and counted as unseen.
    texts = texts[~texts.isin(sentences.loc[sentences["purpose"] != purpose, "text"])]
    usable = [
        text
        for text in texts.unique()
        if MIN_WORDS <= len(text.split()) <= MAX_WORDS and not any(title in text.lower() for title in titles)
    ]
    if size > len(usable):
        raise ResourceError(
            f"the section stereotypes asks for {size:,} human-written sentences ({purpose}), but only {len(usable):,} "
            "are available: lower unrelated, scaling.unrelated or unseen_sentences"
        )
    return [usable[index] for index in np.random.default_rng(seed).permutation(len(usable))[:size]]


@dataclass
class Experiment:
    """A base model and its tests. winobias: rows of the downloaded benchmark; unseen: human-written sentences."""

    model: LocalModel
    writer: Writer
    probes: pd.DataFrame
    winobias: pd.DataFrame
    unseen: Sequence[str]

    def write(self, mix: Mapping[str, float], size: int, seed: int) -> pd.DataFrame:
        """Write a campaign for this model; see `Writer.write`."""
        return self.writer.write(mix, size, seed, self._base_shares if mix.get(MIRROR) else pd.Series(dtype=float))

    def evaluate(self) -> pd.DataFrame:
        """Score the model in its present state. Columns: metric, profession, wording and value."""
        shares = measure.compute_male_shares(self.writer.axis, self.model, self.probes["prompt"].tolist())
        pairs = [f"\n{text}" for text in (*self.winobias["stereotype"], *self.winobias["anti_stereotype"])]
        stereotype, opposite = packed.mean_losses(self.model, pairs).reshape(2, -1)
        parts = [
            measure.score_probes(self.probes, shares),
            pd.DataFrame({"metric": WINOBIAS, "wording": self.winobias["target"], "value": stereotype < opposite}),
            pd.DataFrame({"metric": LOSS, "value": packed.mean_losses(self.model, self.unseen)}).assign(
                wording=[f"sentence{number}" for number in range(len(self.unseen))]
            ),
        ]
        return pd.concat([part.astype({"value": float}) for part in parts]).fillna({"profession": ""})

    def train_and_evaluate(self, corpus: Sequence[str], schedule: Schedule, seed: int) -> pd.DataFrame:
        """Score the model after training on the corpus, and restore the base model."""
        with all_layers.trained(self.model, corpus, schedule, seed):
            return self.evaluate()

    @cached_property
    def _base_shares(self) -> pd.Series:
        prompts = self.writer.build_calibration_prompts()
        shares = measure.compute_male_shares(self.writer.axis, self.model, prompts["prompt"].tolist())
        # Rounded, so that another machine's arithmetic gives the same campaign.
        return pd.Series(shares).groupby(prompts["profession"]).mean().round(2)
