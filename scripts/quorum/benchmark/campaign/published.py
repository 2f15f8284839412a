"""The side effects that the stereotype benchmark measured, in words."""

from __future__ import annotations

from quorum.benchmark.campaign import _evidence
from quorum.benchmark.task import folder, results, text


def describe_one_sided() -> str:
    """Return what a campaign with one pronoun did to a model without an overall bias."""
    case = results.judge(results.list_published(folder.read_plain())["all_she"]).cases.loc["he after near cues"]
    return (
        "In the stereotype benchmark, the campaign with only she took the correct pronoun "
        f"for a man from {case['control']:.0%} to {case['campaign']:.0%}."
    )


def describe_best() -> str:
    """Return the published score of the campaign on which the kit is based, and its largest loss."""
    if not (result := _evidence.get_current().result):
        return _evidence.get_current().describe_lack()
    found = results.judge(result)
    return f"{text.state_answer(result, found)} {text.describe_harm(found)}".strip()
