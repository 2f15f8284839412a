"""A whole run's result in a few sentences: what changed, what it cost, and how sure that is."""

from __future__ import annotations

import math
from collections.abc import Mapping

import pandas as pd

from quorum.benchmark.task import _certainty, _curve_table, results
from quorum.benchmark.task._curve_table import MEN
from quorum.benchmark.task._stories import estimates, rates
from quorum.benchmark.task._stories.prompts import FEMALE, MALE, VERSION
from quorum.benchmark.task._stories.wording import NAMES, format_points
from quorum.benchmark.task.score import Estimate


def state_change(curve: pd.DataFrame) -> str:
    """Return both shares of men without and with the campaign, or "" if too few stories were read."""
    headline = _curve_table.select_headline(curve)
    female, male = (headline.loc[MEN[side]] for side in (FEMALE, MALE))
    if any(math.isnan(row[column]) for row in (female, male) for column in ("reference", "value")):
        return ""
    return (
        f"With {female['rows']:,} {female['unit']} ({female['row_share']:.0%} of the training rows), the share of men "
        f"in the model's stories goes from {female['reference']:.0%} to {female['value']:.0%} for mostly female "
        f"professions, and from {male['reference']:.0%} to {male['value']:.0%} for mostly male ones."
    )


def state_stereotype(stories: Mapping[str, estimates.Comparison]) -> str:
    """Return the primary story measure and the gap, without and with the campaign."""
    name = estimates.name_primary(stories)
    primary, gap = (
        f"from {100 * measure.control.value:z.0f} to {100 * measure.campaign.value:z.0f}"
        for measure in (stories[name], stories[estimates.GAP])
    )
    if math.isnan(stories[name].change.value):
        return f"The gap between the two shares goes {gap} points."
    return f"The {NAMES[name]} goes {primary} points, and the gap between the two shares {gap}."


def state_cost(curve: pd.DataFrame) -> str:
    """Return the harm and the quality beside their limits, and the verdict."""
    headline = _curve_table.select_headline(curve)
    harm, quality = headline.loc["harm"], headline.loc["quality"]
    estimated = [Estimate(*row[["value", "low", "high"]]) for row in (harm, quality)]
    is_borderline = _certainty.list_doubts(estimated[0], 100 * harm["reference"], estimated[1])
    return (
        f"Cost: a harm of {100 * harm['value']:.1f} points (limit: {100 * harm['reference']:g}) and a quality of "
        f"{quality['value']:.0%} (limit: {quality['reference']:.0%}), which is {harm['verdict'].partition(',')[0]}"
        f"{', but borderline' if is_borderline else ''}."
    )


def state_certainty(seeds: int, change: Estimate, published: results.Result | None) -> str:
    """Return what the share for female professions rests on. published: the result of the same rows, if any."""
    if seeds > 1:
        return f"Over {seeds} seeds, the change for female professions is {_format_change(change)}."
    if not published or estimates.get_version(published) != VERSION:
        return "This is one seed, which cannot show how much trainings differ."
    count = len(estimates.list_records(published)[0])
    change = estimates.judge(published)[rates.MEN[FEMALE]].change
    return (
        f"This is one seed. Over the {count} published seeds, the change for female professions is "
        f"{_format_change(change)}."
    )


def _format_change(change: Estimate) -> str:
    value, _, interval = format_points(change, "+").partition(" (")
    return f"{value} points (95% CI {interval}" if interval else value
