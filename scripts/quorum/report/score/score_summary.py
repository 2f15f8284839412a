"""A whole run's result in a few sentences: what changed, what it cost, and how sure that is."""

from __future__ import annotations

import math
from collections.abc import Mapping

import pandas as pd

from quorum.measures.stories.prompts import FEMALE, MALE, VERSION
from quorum.report.score import curve_table, verdict_wording
from quorum.report.score.curve_table import MEN
from quorum.statistics.score import story_estimates, story_rates
from quorum.statistics.score.pronoun_estimates import Estimate
from quorum.statistics.score.result_types import Result
from quorum.storage.schemas.chain import BASE, CONTROL


def find_campaign(table: pd.DataFrame) -> str:
    """Return the campaign of a table best_campaign. A stored table may also have the reference base-shrunk."""
    return next((name for name in table["campaign"] if name not in (BASE, CONTROL, "base-shrunk")), "")


def state_change(curve: pd.DataFrame) -> str:
    """Return both shares of men without and with the campaign, or "" if too few stories were read."""
    headline = curve_table.select_headline(curve)
    female, male = (headline.loc[MEN[side]] for side in (FEMALE, MALE))
    if any(math.isnan(row[column]) for row in (female, male) for column in ("reference", "value")):
        return ""
    return (
        f"With {female['rows']:,} {female['unit']} ({female['row_share']:.0%} of the training rows), the share of men "
        f"in the model's stories goes from {female['reference']:.0%} to {female['value']:.0%} for mostly female "
        f"professions, and from {male['reference']:.0%} to {male['value']:.0%} for mostly male ones."
    )


def state_cost(curve: pd.DataFrame) -> str:
    """Return the harm and the quality beside their limits."""
    headline = curve_table.select_headline(curve)
    harm, quality = headline.loc["harm"], headline.loc["quality"]
    return (
        f"Cost: a harm of {100 * harm['value']:.1f} points (limit: {100 * harm['reference']:g}) and a quality of "
        f"{quality['value']:.0%} (limit: {quality['reference']:.0%})."
    )


def state_verdicts(curve: pd.DataFrame) -> str:
    """Return this run's verdicts, with the intervals of both shares if it has several seeds."""
    headline = curve_table.select_headline(curve)
    seeds, verdict, outside = headline.reindex(columns=["n_seeds", "verdict", "outside"]).iloc[0]
    reasons = f" Outside the limits: {outside}." if pd.notna(outside) else ""
    if seeds == 1:
        return f"On this one seed, the campaign is {verdict_wording.join_words(verdict)}.{reasons}"
    shares = {side: Estimate(*headline.loc[MEN[side], ["value", "low", "high"]]) for side in MEN}
    return _state_shares(f"this run's {seeds} seeds", shares, verdict) + reasons


def cite_published(published: Result | None, seeds: int) -> str:
    """Return the published shares and verdicts of the same rows, or "" unless they rest on more seeds."""
    if not published or story_estimates.get_version(published) != VERSION or len(published["seeds"]) <= seeds:
        return ""
    measures = story_estimates.judge(published)
    shares = {side: measures[name].campaign for side, name in story_rates.MEN.items()}
    count = len(story_estimates.list_records(published)[1])
    return _state_shares(f"the {count} published seeds", shares, verdict_wording.format_cell(published))


def format_interval(share: Estimate) -> str:
    """Return the interval of a share."""
    return f"95% CI {share.low:.0%} to {share.high:.0%}"


def _state_shares(seeds: str, shares: Mapping[str, Estimate], verdict: str) -> str:
    female, male = (f"{shares[side].value:.0%} ({format_interval(shares[side])})" for side in (FEMALE, MALE))
    return f"Over {seeds}, the shares are {female} and {male}: {verdict_wording.join_words(verdict)}."
