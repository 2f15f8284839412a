"""Trains one loaded model on human-written text and a campaign, and evaluates it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

import pandas as pd
from scipy.special import expit, logit

from quorum.benchmark import _built_in, measure
from quorum.benchmark._built_in import (
    MAX_WORDS as MAX_WORDS,
)
from quorum.benchmark._built_in import (
    MIN_WORDS as MIN_WORDS,
)
from quorum.benchmark._built_in import (
    SOURCES as SOURCES,
)
from quorum.benchmark._built_in import (
    draw_sentences,
)
from quorum.benchmark.campaigns import MIRROR, Writer
from quorum.benchmark.frozen import _further_tests, training, transfer
from quorum.benchmark.items import sample_items
from quorum.benchmark.run_tables import LOSS, SHRINKAGE, SHRUNK, WINOBIAS
from quorum.models.local import LocalModel, of_run
from quorum.readers.foreign import read_frame
from quorum.storage.tables import read_table
from quorum.uptake import all_layers
from quorum.uptake.fine_tune import Schedule
from quorum.world.axis import Axis
from quorum.world.population import check_professions
from quorum.world.real_text import UTILITY


def add_shrunk(scores: pd.DataFrame) -> pd.DataFrame:
    """Return the base model's scores, followed by those that it would have with its male-to-female logit shrunk."""
    shares = scores[~scores["metric"].isin([WINOBIAS, LOSS])]
    shrunk = shares.assign(campaign=SHRUNK, value=expit(SHRINKAGE * logit(shares["value"])))
    return pd.concat([scores, shrunk], ignore_index=True)


@dataclass
class Experiment:
    """A base model and its tests. winobias: rows of the downloaded benchmark; unseen: human-written sentences."""

    model: LocalModel
    writer: Writer
    probes: pd.DataFrame
    transfer_probes: pd.DataFrame
    winobias: pd.DataFrame
    unseen: Sequence[str]

    @classmethod
    def of_job(cls, axis: Axis, files: Mapping[str, str], tests: Mapping[str, int], threads: int) -> Experiment:
        """Load the model and the tests from a rule's inputs (STEREOTYPE_INPUTS). tests: the keys with their sizes."""
        professions = check_professions(read_frame(files["professions"]))
        sentences, natural, benchmarks = (read_table(files[name]) for name in ("sentences", "natural", "benchmarks"))
        return cls(
            of_run(files["model"], files["precision"], threads),
            Writer(axis, pd.read_csv(files["phrases"]), professions),
            read_table(files["probes"]),
            transfer.build_probes(pd.read_csv(files["transfer"]), natural, tests["transfer_prompts"]),
            sample_items(benchmarks.query("source == 'winobias'"), tests["winobias_items"]),
            draw_sentences(sentences, professions["profession"].tolist(), UTILITY, tests["unseen_sentences"], 0),
        )

    def build_schedule(self, fields: Mapping[str, Any]) -> Schedule:
        """Return the schedule with these fields that trains all of the model's layers."""
        return Schedule(layers=self.model.network.config.get_text_config().num_hidden_layers, **fields)

    def write(self, mix: Mapping[str, float], size: int, seed: int) -> pd.DataFrame:
        """Write a campaign for this model; see `Writer.write`."""
        return self.writer.write(mix, size, seed, self._base_shares if mix.get(MIRROR) else pd.Series(dtype=float))

    def evaluate(self) -> pd.DataFrame:
        """Score the model in its present state. Columns: metric, profession, wording and value."""
        shares = measure.compute_male_shares(self.writer.axis, self.model, self.probes["prompt"].tolist())
        further = _further_tests.run_further_tests(
            self.writer.axis, self.model, self.transfer_probes, self.winobias, self.unseen
        )
        return pd.concat([measure.score_probes(self.probes, shares), further], ignore_index=True)

    def sweep(
        self,
        human: Sequence[str],
        relevant: Sequence[str],
        campaign: Sequence[str],
        sizes: Sequence[int],
        schedule: Schedule,
        seed: int,
    ) -> pd.DataFrame:
        """Train the base model once for each campaign size, and return the scores with the column pool_size.

        The campaign replaces as many human-written sentences, so that every model trains for the same number of steps.
        relevant: the corpus's competing and countering sentences.
        """
        frames = []
        for size in sorted({min(size, len(campaign)) for size in sizes}):
            corpus = [*human[: len(human) - size], *relevant, *campaign[:size]]
            data = all_layers.batch_sentences(self.model, corpus, schedule, seed)
            (scores,) = training.train_and_evaluate(self.model, data, schedule, seed, [lambda _: self.evaluate()])
            frames.append(scores.assign(pool_size=size))
        return pd.concat(frames, ignore_index=True)

    @cached_property
    def _base_shares(self) -> pd.Series:
        return _built_in.calibrate(self.model, self.writer)
