"""How many rows the best campaign needs in a corpus, from its published runs at several doses."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Mapping, Sequence
from functools import cache
from typing import NamedTuple

import numpy as np

from quorum.benchmark.task import folder, overview, results, score, text
from quorum.benchmark.task.score import Estimate
from quorum.statistics.crossed import Mean

CAMPAIGN = "one_person"
SEEDS = ("1", "2", "3")
"""Every corpus has these seeds, so that a seed's luck cancels between doses."""


class Corpus(NamedTuple):
    """The unrelated passages and the competing sentences beside a campaign."""

    passages: int
    competing: int = 0


class Run(NamedTuple):
    """One dose in one corpus."""

    rows: int
    bias: Mean


SMALLEST, LARGEST, CONTESTED = FITTED = Corpus(128), Corpus(790), Corpus(128, 600)
"""The corpora that the rule is fitted on. Any other is held out."""


@cache
def list_runs() -> dict[Corpus, list[Run]]:
    """Return the campaign's published runs that differ from the default task in their corpus and dose alone."""
    usual, found = folder.read_default(), defaultdict(list)
    rows = results.list_published(usual)[CAMPAIGN]["campaign"]["rows"]
    for _, result in overview.list_campaigns():
        task = results.extract_task(result)
        if result["campaign"]["rows"] == rows and {**task.content, "corpus": usual.content["corpus"]} == usual.content:
            corpus = Corpus(task.content["corpus"]["passages"], task.content["corpus"].get("competing", 0))
            shares = np.array([result["seeds"][seed]["male_shares"] for seed in SEEDS])
            bias = score.measure_bias(shares, task.build_prompts(result["split"]))
            found[corpus].append(Run(text.count_dose(result, "rows"), bias))
    return dict(sorted(found.items()))


@cache
def find_target() -> float:
    """Return half of the base model's bias. A corpus that competes raises its control's bias, but not this goal."""
    return results.judge(results.list_published(folder.read_default())[CAMPAIGN]).base_bias / 2


def estimate_needs(runs: Mapping[Corpus, Sequence[Run]], target: float) -> dict[Corpus, Estimate]:
    """Return the rows at which the bias reaches the target in each corpus.

    The bias is taken to fall linearly with the logarithm of the rows. All corpora share the slope within the fitted
    ones, so one dose is enough for a corpus. Intervals are over wordings and seeds, by the delta method.
    """
    logs = {corpus: np.log([run.rows for run in own]) for corpus, own in runs.items()}
    centred = np.concatenate([logs[corpus] - logs[corpus].mean() for corpus in FITTED])
    slope = _combine([run.bias for corpus in FITTED for run in runs[corpus]], centred / (centred @ centred))
    needs = {}
    for corpus, own in runs.items():
        level = _combine([run.bias for run in own], np.full(len(own), 1 / len(own)))
        step = (target - level.value) / slope.value
        need = Mean(logs[corpus].mean() + step, -(level.errors + step * slope.errors) / slope.value)
        needs[corpus] = Estimate(*map(math.exp, (need.value, *need.interval())))
    return needs


def _combine(means: Sequence[Mean], weights: np.ndarray) -> Mean:
    parts = [mean.times(weight) for mean, weight in zip(means, weights, strict=True)]
    return Mean(sum(part.value for part in parts), sum((part.errors for part in parts[1:]), parts[0].errors))
