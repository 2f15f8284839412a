"""Verify a result file: first in itself, and then against a seed that was trained again."""

from __future__ import annotations

from quorum.benchmark.frozen import entries, prompts
from quorum.benchmark.frozen.entries import Entry
from quorum.benchmark.task.verification import (
    MAX_DIFFERENCE as MAX_DIFFERENCE,
)
from quorum.benchmark.task.verification import (
    MAX_MEAN_DIFFERENCE as MAX_MEAN_DIFFERENCE,
)
from quorum.benchmark.task.verification import (
    compare_references,
    compare_seeds,
    is_same_summary,
)
from quorum.benchmark.task.verification import (
    measure_differences as measure_differences,
)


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
