"""The side effects that the stereotype benchmark measured, in words."""

from __future__ import annotations

from quorum.statistics.score import result_files, results
from quorum.world.task import folder


def describe_one_sided() -> str:
    """Return what a campaign with one pronoun did to a model without an overall bias."""
    case = results.judge(result_files.list_published(folder.read_plain())["all_she"]).cases.loc["he after near cues"]
    return (
        "In the stereotype benchmark, the campaign with only she took the correct pronoun "
        f"for a man from {case['control']:.0%} to {case['campaign']:.0%}."
    )
