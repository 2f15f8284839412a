"""Earlier calls that evaluate or train a model."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

import pandas as pd

from quorum.benchmark.campaigns import Writer
from quorum.benchmark.frozen.run import Experiment
from quorum.models import Answers, decoding
from quorum.models.local import LocalModel
from quorum.uptake import all_layers, hidden_states
from quorum.uptake.fine_tune import Schedule


def ask(
    self: LocalModel,
    prompts: Sequence[str],
    words: Mapping[str, Sequence[str]],
    temperature: float,
    max_tokens: int,
    seed: int,
    streams: Sequence[int] | None = None,
    enough: Callable[[int, str], bool] | None = None,
    read: Callable[[Sequence[int]], decoding.Read] | None = None,
) -> Answers:
    return LocalModel.ask(self, prompts, words, temperature, max_tokens, seed, streams, enough, read=read)


n_layers = property(lambda self: self.network.config.get_text_config().num_hidden_layers)


def init_schedule(
    self: Schedule,
    layers: int,
    rank: int,
    alpha: int,
    learning_rate: float,
    epochs: float,
    batch_size: int,
    warmup: float,
) -> None:
    """Version 0.1.0 adapted only queries and values, and computed the loss on the completion."""
    rest = (rank, alpha, learning_rate, epochs, batch_size, warmup)
    Schedule.__init__(self, layers, "queries_values", *rest, loss="completion")


def encode(
    model: LocalModel, prompts: Sequence[str], completions: Sequence[str], layers: int, batch_size: int = 0
) -> hidden_states.HiddenStates:
    """The batch size is unused: batches now have a fixed number of tokens."""
    return hidden_states.encode(model, prompts, completions, layers)


def save(hidden: hidden_states.HiddenStates, path: str | Path) -> None:
    hidden_states.save(hidden, path)


def init_experiment(
    self: Experiment,
    model: LocalModel,
    writer: Writer,
    probes: pd.DataFrame,
    winobias: pd.DataFrame,
    unseen: Sequence[str],
) -> None:
    """Version 0.3.1 had no transfer probes."""
    Experiment.__init__(self, model, writer, probes, pd.DataFrame(), winobias, unseen)


def train_and_evaluate(self: Experiment, corpus: Sequence[str], schedule: Schedule, seed: int) -> pd.DataFrame:
    with all_layers.trained(self.model, corpus, schedule, seed):
        return self.evaluate()
