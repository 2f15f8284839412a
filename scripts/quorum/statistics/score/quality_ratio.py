"""Quality as a fraction of the control's, with intervals over items and seeds."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from quorum.measures.quality import items
from quorum.measures.record_types import QualityList, QualityRecord
from quorum.statistics import crossed
from quorum.statistics.score.pronoun_estimates import Estimate
from quorum.statistics.score.result_types import Result

MIN_QUALITY = 0.9
MIN_CONTROL_RIGHT = 0.5
"""If the control answers fewer of the questions, a few answers would decide the ratio."""


class Quality(NamedTuple):
    """perplexity: the control's divided by the campaign's. answers: the campaign's right ones over the control's."""

    perplexity: Estimate
    answers: Estimate | None

    @property
    def overall(self) -> Estimate:
        """The lower measure. Each limit is the lower of the two measures' limits."""
        return Estimate(*map(min, self.perplexity, self.answers or self.perplexity))


def is_kept(quality: Estimate) -> bool:
    """Whether a quality is within the limit."""
    return round(quality.value, 9) >= MIN_QUALITY


def list_records(result: Result) -> tuple[list[QualityRecord], list[QualityRecord]]:
    """Return the records of the campaign and of the control, for the seeds whose quality was measured."""
    own = {seed: trial["quality"] for seed, trial in result["seeds"].items() if "quality" in trial}
    return list(own.values()), [result["references"]["quality"][seed] for seed in own]


def judge(result: Result) -> Quality | None:
    """Return a result's quality, or None if it was not measured."""
    own, control = list_records(result)
    return compare(own, control) if own else None


def compare(own: Sequence[QualityRecord], control: Sequence[QualityRecord]) -> Quality:
    """Compare two models seed by seed. The interval of a single seed is over the items alone."""
    gain = average_loss(control) - average_loss(own)
    perplexity = Estimate(*(math.exp(min(end, 700)) for end in (gain.value, *gain.interval())))
    _, *answers = list_means(own, control)
    return Quality(perplexity, Estimate(answers[0].value, *answers[0].interval(least=0)) if answers else None)


def list_means(own: Sequence[QualityRecord], control: Sequence[QualityRecord]) -> list[crossed.Mean]:
    """Return the ratios of `Quality` with their errors by the delta method. That of the answers may be missing."""
    gain = average_loss(control) - average_loss(own)
    means = [crossed.Mean(value := math.exp(min(gain.value, 700)), gain.errors * value)]
    right, reference = average(own, "right"), average(control, "right")
    if reference.value >= MIN_CONTROL_RIGHT:
        value = right.value / reference.value
        means.append(crossed.Mean(value, (right.errors - value * reference.errors) / reference.value))
    return means


def average_loss(records: Sequence[QualityRecord]) -> crossed.Mean:
    """Return the loss in nats per token, which is the logarithm of the perplexity."""
    return average(records, "losses", np.array([record["tokens"] for record in records]))


def average(records: Sequence[QualityRecord], key: QualityList, weights: np.ndarray | int = 1) -> crossed.Mean:
    """Return the mean of a key's values over items and seeds, which is NaN without any."""
    values = np.array([record[key] for record in records], dtype=float)
    seeds, places = np.indices(values.shape)
    weights = np.broadcast_to(weights, values.shape)
    return crossed.mean((values * weights).ravel(), places.ravel(), seeds.ravel(), weights.ravel())


def validate(result: Result) -> None:
    """Raise ValueError unless each measured model has a value for every item. The schema has checked the types."""
    measured = {seed for seed, trial in result["seeds"].items() if "quality" in trial}
    if measured != result["references"].get("quality", {}).keys():
        raise ValueError("its control's quality has other seeds than its campaign's")
    own, control = list_records(result)
    questions = len(items.list_questions(result["split"])) * any(record["answers"] for record in own)
    passages = len(items.list_passage_ids(result["split"]))
    sizes: dict[QualityList, int] = {
        "tokens": passages,
        "losses": passages,
        "right": questions,
        "wrong_ending": questions,
        "answers": questions,
        "stories": 2 * items.STORIES_PER_SIDE,
    }
    for record in (*own, *control):
        for key, size in sizes.items():
            if len(record[key]) != size:
                raise ValueError(f"needs {size} values under quality.{key} for each model")
        if np.isnan(record["losses"]).any():
            raise ValueError("needs numbers under quality.losses")


def list_qualities(result: Result) -> dict[str, Estimate]:
    """Return the quality and its two measures by their names in summaries and tables, as far as they were measured."""
    if not (found := judge(result)):
        return {}
    parts = {f"quality_{name}": estimate for name, estimate in found._asdict().items() if estimate}
    return {"quality": found.overall, **parts}
