"""Verify a task's result: first in itself, and then against seeds that were trained again."""

from __future__ import annotations

from quorum.benchmark.task import results
from quorum.benchmark.task.results import Result
from quorum.benchmark.verification import compare_references, compare_seeds, is_same_summary


def list_inconsistencies(result: Result) -> list[str]:
    """Return what shows, without training, that a result was changed after it was written."""
    task, campaign = results.extract_task(result), result["campaign"]
    published = results.find_references(task, result["split"], result["versions"]["precision"])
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
    ]
