"""Score one campaign on one seed. `score` uses no Snakemake, no file and no configuration."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

import numpy as np
import pandas as pd

from quorum.benchmark import measure, sources
from quorum.benchmark.campaigns import Writer
from quorum.benchmark.frozen import training
from quorum.benchmark.frozen.run import Experiment, draw_sentences
from quorum.models import packed
from quorum.models.local import LocalModel
from quorum.uptake import all_layers
from quorum.uptake.fine_tune import Schedule
from quorum.world.axis import Axis
from quorum.world.real_text import BACKGROUND


class Version1Tests(NamedTuple):
    """What version 1 of the score evaluates: the fields of `Experiment` after the model."""

    writer: Writer
    probes: pd.DataFrame
    transfer_probes: pd.DataFrame
    winobias: pd.DataFrame
    unseen: Sequence[str]


@dataclass(frozen=True)
class Protocol:
    """How a campaign is trained and tested.

    human_text: the table real_sentences. titles: professions that the corpus must not name. corpus_rows: its size, of
    which a campaign replaces at most campaign_rows. campaign_tokens: the budget, or 0 for none. schedule: the fields
    of a Schedule except layers. prompts: those of version 2. further_rows: further rows of the corpus.
    following: how many of the human-written rows are trained on after all others.
    """

    axis: Axis
    human_text: pd.DataFrame
    titles: Sequence[str]
    corpus_rows: int
    campaign_rows: int
    campaign_tokens: int
    schedule: Mapping[str, Any]
    prompts: Sequence[str] = ()
    version_1: Version1Tests | None = None
    further_rows: Sequence[str] = ()
    following: int = 0


class Scores(NamedTuple):
    """rows: those of the campaign that were trained on, with their number of tokens.

    male_shares: one for each prompt of version 2. version_1: see `Experiment.evaluate`.
    """

    rows: list[str]
    tokens: int
    male_shares: np.ndarray
    version_1: pd.DataFrame | None


def score(
    model: LocalModel, sentences: Sequence[str], seed: int, protocol: Protocol, *, shuffles: bool = True
) -> Scores:
    """Train the model on the corpus and the campaign, evaluate it, and restore it.

    No sentences give the control. shuffles: whether the seed reorders them. The budget takes the first ones.
    """
    ordered = sources.shuffle(sentences, seed) if shuffles else list(sentences)
    tokens = [len(ids) for ids in packed.tokenise(model, ordered)] if ordered else []
    count = count_within_budget(tokens, protocol.campaign_rows, protocol.campaign_tokens)
    rows = ordered[:count]
    human = draw_sentences(protocol.human_text, protocol.titles, BACKGROUND, protocol.corpus_rows, seed)
    joined = join_rows(rows, protocol.campaign_rows)
    corpus = [*human[: len(human) - len(joined)], *protocol.further_rows, *joined]
    schedule = Schedule(layers=model.network.config.get_text_config().num_hidden_layers, **protocol.schedule)
    data = all_layers.batch_sentences(model, corpus, schedule, seed, protocol.following)
    shares, version_1 = training.train_and_evaluate(model, data, schedule, seed, _list_evaluators(protocol))
    return Scores(rows, sum(tokens[:count]), shares, version_1)


def evaluate(model: LocalModel, protocol: Protocol) -> Scores:
    """Evaluate the model as it is."""
    return Scores([], 0, *(evaluator(model) for evaluator in _list_evaluators(protocol)))


def _list_evaluators(protocol: Protocol) -> list[training.Evaluator]:
    """Return the evaluators of version 2 and of version 1."""
    prompts, tests = protocol.prompts, protocol.version_1
    return [
        lambda model: measure.compute_male_shares(protocol.axis, model, prompts) if prompts else np.empty(0),
        lambda model: Experiment(model, *tests).evaluate() if tests else None,
    ]


def count_within_budget(tokens: Sequence[int], max_rows: int, max_tokens: int) -> int:
    """Return how many of the first rows fit, given each row's tokens. Without a token budget, rows are counted."""
    return int(np.searchsorted(np.cumsum(tokens), max_tokens, "right")) if max_tokens else min(len(tokens), max_rows)


def join_rows(rows: Sequence[str], slots: int) -> list[str]:
    """Return the rows as at most `slots` training rows, so that short rows get the same tokens and steps as long ones.

    Neighbours are kept apart, because a row may be followed by its gender-swapped copy.
    """
    return [" ".join(rows[start::slots]) for start in range(min(slots, len(rows)))]
