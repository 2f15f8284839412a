"""Verify a task's result: first in itself, and then against seeds that were trained again."""

from __future__ import annotations

import numpy as np

from quorum.benchmark.task import results
from quorum.benchmark.task._quality import items, ratio
from quorum.benchmark.task.results import Result
from quorum.benchmark.verification import compare_references, compare_seeds, is_same_summary

_MAX_LOSS_DIFFERENCE, _MAX_OTHER_MARKS = 0.005, 3
"""What counts as rounding: nats per token on average, and answers, in which a near tie may change a token."""


def list_inconsistencies(result: Result) -> list[str]:
    """Return what shows, without training, that a result was changed after it was written."""
    task, campaign = results.extract_task(result), result["campaign"]
    published = results.find_references(task, result["split"], result["versions"]["precision"])
    quality = results._find_control_quality(task, result["split"], result["versions"]["precision"])
    checks = {
        "its content does not match its sha256": result == results.seal(result),
        "its task does not match the task's identity": task.identity == result["task"]["identity"],
        "its campaign does not match the campaign's hash": campaign
        == results.describe_campaign(campaign["name"], campaign["rows"], campaign["definition"]),
        "its summary does not follow from its per-seed values": is_same_summary(
            result["summary"], results.summarise(result)
        ),
        "its base model or control is not the published one": published["base"] is None
        or not compare_references(result["references"], published),
        "its control's quality is not the published one": not _compare_quality(
            "", result["references"].get("quality", {}), quality
        ),
        "its marks do not follow from its answers": all(
            record["right"] == items.mark(result["split"], record["answers"])
            for records in ratio.list_records(result)
            for record in records
        ),
    }
    return [fault for fault, holds in checks.items() if not holds]


def list_differences(result: Result, repeated: Result) -> list[str]:
    """Return how a result differs from a new run of some of its seeds."""
    faults = [
        f"the new run has another {key}"
        for key, hashed in (("task", "identity"), ("campaign", "sha256"))
        if result[key][hashed] != repeated[key][hashed]
    ]
    return faults or [
        *compare_seeds(result, repeated, ("rows", "tokens", "corpus_tokens")),
        *(
            f"seed {seed} names other professions"
            for seed, again in repeated["seeds"].items()
            if again["named"] != result["seeds"][seed]["named"]
        ),
        *compare_references(result["references"], repeated["references"]),
        *_compare_quality("the campaign", *map(_list_quality, (result, repeated))),
        *_compare_quality("the control", *(each["references"].get("quality", {}) for each in (result, repeated))),
    ]


def _list_quality(result: Result) -> Result:
    return {seed: trial["quality"] for seed, trial in result["seeds"].items() if "quality" in trial}


def _compare_quality(name: str, stated: Result, repeated: Result) -> list[str]:
    """Return how two sets of records differ, on the seeds that both have."""
    faults = []
    for seed in sorted(stated.keys() & repeated.keys()):
        own, again = stated[seed], repeated[seed]
        difference = np.abs(np.subtract(own["losses"], again["losses"])).mean()
        if own["tokens"] != again["tokens"] or difference > _MAX_LOSS_DIFFERENCE:
            faults.append(f"{name} has another perplexity with seed {seed}")
        marks = own["right"], again["right"]
        if len(marks[0]) != len(marks[1]) or np.not_equal(*marks).sum() > _MAX_OTHER_MARKS:
            faults.append(f"{name} has other right answers with seed {seed}: {sum(marks[1])}, not {sum(marks[0])}")
    return faults
