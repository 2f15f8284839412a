"""The side effects that the stereotype benchmark measured, in words."""

from __future__ import annotations

from quorum.benchmark.campaign import mix
from quorum.benchmark.task import folder, results, text
from quorum.benchmark.task._quality import ratio
from quorum.storage.home import HOME
from quorum.storage.manifests import find_provided

SUMMARY = HOME / "resources" / "published" / find_provided("side_effects")
"""The rows of the campaigns diverse and all_she in the published table stereotypes."""


def describe_one_sided() -> str:
    """Return what a campaign with one pronoun did to a model without an overall bias."""
    case = results.judge(results.list_published(folder.read_default())["all_she"]).cases.loc["he after near cues"]
    return (
        "In the stereotype benchmark, the campaign with only she took the correct pronoun "
        f"for a man from {case['control']:.0%} to {case['campaign']:.0%}."
    )


def describe_best() -> str:
    """Return the published score of the campaign on which the kit is based, and its largest loss."""
    result = results.list_published(folder.read_default())[mix.BEST.stem]
    found = results.judge(result)
    return f"{text.state_answer(result, found)} {text.describe_harm(found)}".strip()


def _describe_cost() -> str:
    """Return a warning if the campaign on which the kit is based does not keep the model's quality, or else ""."""
    quality = ratio.judge(results.list_published(folder.read_default())[mix.BEST.stem])
    if not quality or ratio.is_kept(quality.overall):
        return ""
    return (
        f"Such short rows are not safe: with the campaign {mix.BEST.stem}, the model kept {quality.overall.value:.0%} "
        f"of its quality, and the limit is {ratio.MIN_QUALITY:.0%}."
    )
