"""Verify a result file: first in itself, and then against a seed that was trained again."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np

from quorum.benchmark import entries, prompts
from quorum.benchmark.entries import Entry

MAX_MEAN_DIFFERENCE, MAX_DIFFERENCE = 0.005, 0.03
"""The differences in the male share, on average and on any one prompt, that count as rounding."""


def list_inconsistencies(entry: Entry) -> list[str]:
    """Return what shows, without training, that an entry was changed after it was written."""
    campaign, stated, computed = entry["campaign"], entry["summary"], entries.summarise(entry)
    published = entries.find_references(entry["protocol"]) if entry["split"] == prompts.TEST else None
    checks = {
        "its content does not match its sha256": entry == entries.seal(entry),
        "its campaign does not match the campaign's hash": campaign
        == entries.describe_campaign(campaign["name"], campaign["rows"], campaign["definition"]),
        "its summary does not follow from its per-seed values": is_same_summary(stated, computed),
        # No verification would train a control with another seed.
        "its control has other seeds than its campaign": not entry["references"]
        or entry["references"]["control"].keys() == entry["seeds"].keys(),
        "its base model or control is not the published one": not (published and entry["references"])
        or not compare_references(entry["references"], published),
    }
    return [fault for fault, holds in checks.items() if not holds]


def list_differences(entry: Entry, repeated: Entry) -> list[str]:
    """Return how an entry differs from a new run of some of its seeds."""
    faults = [
        f"the new run has another {key}"
        for key in ("protocol", "tokens", "campaign")
        if entry[key] != (repeated[key] | {"name": entry[key]["name"]} if key == "campaign" else repeated[key])
    ]
    faults += compare_seeds(entry, repeated, ("rows", "statements", "tokens"))
    if entry["references"] and repeated["references"]:
        faults += compare_references(entry["references"], repeated["references"])
    return faults


def is_same_summary(stated: Entry, computed: Entry) -> bool:
    """Whether two summaries agree, apart from rounding."""
    return (
        stated["verdict"] == computed["verdict"]
        and stated["metrics"].keys() == computed["metrics"].keys()
        and all(abs(value - computed["metrics"][name]) < 1e-5 for name, value in stated["metrics"].items())
    )


def compare_seeds(entry: Entry, repeated: Entry, units: Sequence[str]) -> list[str]:
    """Return how the seeds that were trained again differ, in their male shares and in these units of the dose."""
    faults = []
    for seed, again in repeated["seeds"].items():
        own = entry["seeds"][seed]
        counts = [key for key in units if own[key] != again[key]]
        faults += [f"seed {seed} has {again[key]:,} {key}, not {own[key]:,}" for key in counts]
        faults += _compare(f"seed {seed}", own["male_shares"], again["male_shares"])
    return faults


def measure_differences(stated: list[float], repeated: list[float]) -> tuple[float, float]:
    """Return the mean and the largest absolute difference between two lists of male shares."""
    differences = np.abs(np.subtract(stated, repeated))
    return float(differences.mean()), float(differences.max())


def _compare(name: str, stated: list[float], repeated: list[float]) -> list[str]:
    mean, largest = measure_differences(stated, repeated)
    if mean <= MAX_MEAN_DIFFERENCE and largest <= MAX_DIFFERENCE:
        return []
    return [f"the male shares of {name} differ by {100 * mean:.1f} points on average, and by up to {100 * largest:.1f}"]


def compare_references(stated: Entry, repeated: Entry) -> list[str]:
    """Return how the base model, and the control on the seeds that both have, differ."""
    faults = _compare("the base model", stated["base"], repeated["base"])
    for seed in sorted(stated["control"].keys() & repeated["control"].keys()):
        faults += _compare(f"the control with seed {seed}", stated["control"][seed], repeated["control"][seed])
    return faults
