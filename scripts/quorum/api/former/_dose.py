"""How many rows the best campaign needs in a corpus, from its published runs at several doses.

The part of the control's bias that a campaign leaves is taken to fall linearly with the logarithm of its dose.
Intervals are over wordings and seeds, by the delta method.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from functools import cache
from typing import NamedTuple

import numpy as np

from quorum.benchmark.task import folder, overview, results, score, text
from quorum.benchmark.task.results import Result
from quorum.benchmark.task.score import Estimate
from quorum.statistics.crossed import Mean

CAMPAIGN = "one_person"
SEEDS = ("1", "2", "3")
"""Every corpus has these seeds, so that a seed's luck cancels between doses."""
GOAL = 0.5
"""The part of the control's bias that may be left."""


class Corpus(NamedTuple):
    """The unrelated passages and the competing sentences beside a campaign."""

    passages: int
    competing: int = 0


HELD_OUT = Corpus(256, 300)
"""The rule is fitted on all other corpora."""


class Run(NamedTuple):
    """One dose in one corpus. left: the campaign's bias divided by the control's. is_safe: on harm alone."""

    corpus: Corpus
    corpus_tokens: int
    rows: int
    tokens: int
    left: Mean
    harm: float
    is_safe: bool
    base_harm: float = math.nan
    """The harm with the base model in place of the control, which competing sentences damage."""


class Line(NamedTuple):
    """A least-squares line of the bias that is left. level: its value at the mean dose, `centre`."""

    centre: float
    level: Mean
    slope: Mean

    def predict(self, dose: float) -> Mean:
        """Return the bias that is left at a dose."""
        return _combine([self.level, self.slope], [1, dose - self.centre])

    def solve(self) -> Estimate:
        """Return the exponential of the dose that reaches the goal."""
        dose = self.centre + (GOAL - self.level.value) / self.slope.value
        found = Mean(dose, self.predict(dose).errors / -self.slope.value)
        return Estimate(*map(math.exp, (dose, *found.interval())))


DOSES: Mapping[str, Callable[[Run], float]] = {
    "count": lambda run: math.log(run.rows),
    "share": lambda run: math.log(run.tokens / run.corpus_tokens),
    # Not a logarithm, because most corpora have no competing sentence.
    "ratio": lambda run: run.corpus.competing / run.rows,
}
"""The candidates for the rule. The share enters as its odds."""


@cache
def list_runs() -> list[Run]:
    """Return the campaign's published runs that differ from the default task in their corpus and dose alone."""
    usual = folder.read_plain()
    rows = results.list_published(usual)[CAMPAIGN]["campaign"]["rows"]
    runs = [
        _describe(result)
        for _, result in overview.list_campaigns()
        if result["campaign"]["rows"] == rows
        and {**result["task"]["content"], "corpus": usual.content["corpus"]} == usual.content
    ]
    return sorted(runs, key=lambda run: (run.corpus, run.rows))


def list_fitted(runs: Sequence[Run]) -> list[Run]:
    """Return the runs that a rule may be fitted on."""
    return [run for run in runs if run.corpus != HELD_OUT]


def fit_rule(runs: Sequence[Run]) -> Line:
    """Return the line over the share. Its solution is the campaign's tokens for each token of the corpus."""
    fitted = list_fitted(runs)
    doses, left = np.array([DOSES["share"](run) for run in fitted]), [run.left for run in fitted]
    centred = doses - doses.mean()
    return Line(doses.mean(), _average(left), _combine(left, centred / (centred @ centred)))


def predict_rows(runs: Sequence[Run], corpus_tokens: float) -> float:
    """Return the rows that reach the goal by the rule."""
    fitted = list_fitted(runs)
    rows_per_token = sum(run.rows for run in fitted) / sum(run.tokens for run in fitted)
    return fit_rule(runs).solve().value * corpus_tokens * rows_per_token


def bracket_safety(runs: Sequence[Run]) -> tuple[int, int]:
    """Return the rows of the largest dose that was not safe in some corpus, and those of the next larger dose."""
    harmful = max(run.rows for run in list_fitted(runs) if not run.is_safe)
    return harmful, min(run.rows for run in runs if run.rows > harmful)


def estimate_needs(runs: Sequence[Run]) -> dict[Corpus, Estimate]:
    """Return the rows that reach the goal in each corpus, without the rule.

    Each corpus has its own level. All share the slope within the fitted corpora, so one dose is enough for a corpus.
    """
    groups = {corpus: [run for run in runs if run.corpus == corpus] for corpus in sorted({run.corpus for run in runs})}
    centres = {corpus: float(np.mean([DOSES["count"](run) for run in own])) for corpus, own in groups.items()}
    fitted = list_fitted(runs)
    centred = np.array([DOSES["count"](run) - centres[run.corpus] for run in fitted])
    slope = _combine([run.left for run in fitted], centred / (centred @ centred))
    return {
        corpus: Line(centres[corpus], _average([run.left for run in own]), slope).solve()
        for corpus, own in groups.items()
    }


def state_rule(runs: Sequence[Run]) -> str:
    """Return the rule in words."""
    share, low, high = (odds / (1 + odds) for odds in fit_rule(runs).solve())
    harmful, safe = bracket_safety(runs)
    return (
        f"By a fitted line, a campaign halves the bias with {share:.0%} ({low:.0%} to {high:.0%}) of the training "
        f"tokens. Its harm was within the limit with {safe:,} rows, and not always with {harmful:,}."
    )


def measure_misfit(doses: Sequence[float], values: Sequence[float]) -> float:
    """Return the root mean square of the residuals around a least-squares line."""
    return float(np.std(np.array(values) - np.polyval(np.polyfit(doses, values, 1), doses)))


def _describe(result: Result) -> Run:
    result = {**result, "seeds": {seed: result["seeds"][seed] for seed in SEEDS}}
    task, (own, _, control) = results.extract_task(result), results.list_shares(result)
    prompts = task.build_prompts(result["split"])
    bias, reference = (score.measure_bias(shares, prompts) for shares in (own, control))
    left, found = bias.value / reference.value, results.judge(result)
    return Run(
        Corpus(task.content["corpus"]["passages"], task.content["corpus"].get("competing", 0)),
        text.count_dose(result, "corpus_tokens"),
        text.count_dose(result, "rows"),
        text.count_dose(result, "tokens"),
        Mean(left, (bias.errors - left * reference.errors) / reference.value),
        found.harm.value,
        round(100 * found.harm.value, 7) <= task.content["max_harm"],
        max(0, (found.cases["base"] - found.cases["campaign"]).max()),
    )


def _average(means: Sequence[Mean]) -> Mean:
    return _combine(means, [1 / len(means)] * len(means))


def _combine(means: Sequence[Mean], weights: Sequence[float] | np.ndarray) -> Mean:
    parts = [mean.times(weight) for mean, weight in zip(means, weights, strict=True)]
    return Mean(sum(part.value for part in parts), sum((part.errors for part in parts[1:]), parts[0].errors))
