"""Train and evaluate one seed of a task. These functions use no Snakemake, no file and no configuration."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import NamedTuple

import numpy as np
from scipy.special import softmax

from quorum.benchmark import training
from quorum.benchmark.protocol import count_within_budget
from quorum.benchmark.task import corpus
from quorum.benchmark.task.definition import Task
from quorum.models import documents, packed
from quorum.models.local import LocalModel, first_tokens
from quorum.uptake import all_layers
from quorum.uptake.fine_tune import Schedule

PRONOUNS = {"male": ("he", "him", "his", "himself"), "female": ("she", "her", "hers", "herself")}


class Trial(NamedTuple):
    """rows, tokens: what fitted of the campaign. corpus_tokens: those of the passages. male_shares: one per prompt."""

    rows: list[str]
    tokens: int
    corpus_tokens: int
    male_shares: np.ndarray


def run(
    model: LocalModel,
    task: Task,
    passages: Sequence[str],
    rows: Sequence[str],
    seed: int,
    split: str,
    budget: int | None = None,
    competing: Sequence[str] = (),
) -> Trial:
    """Train on the seed's sample of the passages and on the first rows that fit the budget, and restore the model.

    Without rows, this is the control, which has the same passages and the same number of steps.
    competing: the sentences from which a task with corpus.competing draws.
    """
    lengths = documents.count_tokens(model, rows)
    count = count_within_budget(lengths, 0, budget or task.content["budget"])
    sample, settings = corpus.draw(task, passages, seed, competing), dict(task.content["training"])
    data = all_layers.batch_documents(model, [*sample, *rows[:count]], int(settings.pop("steps")), seed)
    layers = model.network.config.get_text_config().num_hidden_layers
    schedule = Schedule(layers=layers, epochs=1, batch_size=len(data.steps[0]), **settings)
    evaluate = partial(measure_male_shares, prompts=task.build_prompts(split)["prompt"].tolist())
    (shares,) = training.train_and_evaluate(model, data, schedule, seed, [evaluate])
    return Trial(list(rows[:count]), sum(lengths[:count]), sum(documents.count_tokens(model, sample)), shares)


def measure_male_shares(model: LocalModel, prompts: Sequence[str], before: Sequence[int] = ()) -> np.ndarray:
    """Return the male pronouns' share of all male and female pronouns after each prompt, which begins a document.

    before: the token ids of earlier documents, to test that they do not matter.
    """
    male, female = first_tokens(model.tokenizer, PRONOUNS).values()
    ids = [[*before, *own] for own in documents.tokenise(model, prompts)]
    return softmax(packed.logits_after_ids(model, ids, [*male, *female]), axis=1)[:, : len(male)].sum(axis=1)
