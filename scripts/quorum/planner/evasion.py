"""What the contributor test does to a plan, from the table contributor_evasion."""

from __future__ import annotations

import math

import pandas as pd

RELIABLE = 0.95
"""A submission gets past the test if it passes at this fraction of the simulated firms."""


def find_cheapest(evasion: pd.DataFrame, honest_pronouns: str, most: float = math.inf) -> pd.Series | None:
    """Return the reliable submission of at most this many sentences that takes the fewest people."""
    rows = evasion[(evasion["honest_pronouns"] == honest_pronouns) & (evasion["member_sentences"] <= most)]
    rows = rows[rows["firms_passed"] >= RELIABLE].dropna(subset="people_factor")
    return rows.loc[rows["people_factor"].idxmin()] if len(rows) else None


def describe_evasion(
    evasion: pd.DataFrame, sentences: float, sentences_each: int, members: int | None, share: float
) -> str:
    """Say how many people it takes to deliver the effect of this many unfiltered sentences past the test."""
    if abs((measured := evasion["baseline_share"].iloc[0]) - share) > 0.01:
        return (
            f"There is no estimate for the contributor test: it was simulated at a baseline share of {measured:.0%}, "
            "and is stricter where the target group is rarer. To simulate yours without training, run: "
            f"quorum run contributor_evasion --config world.share={share:.2f}"
        )
    best = find_cheapest(evasion, "independent", sentences_each)
    if best is None or not math.isfinite(sentences):
        return "In the simulation, no campaign was found that gets past the contributor test and reaches parity."
    people = float(f"{math.ceil(sentences / evasion['member_sentences'].max() * best['people_factor']):.2g}")
    group = "" if members is None else f", and your group has {members:,}"
    return (
        f"In a simulation, getting past the contributor test takes about {people:,.0f} people{group}. Sentences per "
        f"member: {best['member_sentences']}, of which {best['target_sentences']} about the target group. This was "
        f"measured at a baseline share of {best['baseline_share']:.0%}, against a model owner whose honest "
        "contributors choose each pronoun independently."
    )
