"""An estimate's table, and what it means in words."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass

import pandas as pd

from quorum.tools.compose import balancing
from quorum.world.task.definition import Task

CONTROL, CAMPAIGN, WITHOUT = "control", "campaign", "without"
MEASURES = {
    "men_male_professions": "men in male professions",
    "men_female_professions": "men in female professions",
    "gap": "gap",
    "pronoun_bias": "pronoun bias",
    "harm": "harm",
}
MARGIN = 0.1
"""Unless the rule for casts applies, a share of men that is further than this from 50% gets advice."""
CONTRIBUTOR_SEEDS = 3
"""A row counts less the later it is trained, so on one seed its place can decide its contributor's part."""


@dataclass(frozen=True, repr=False)
class Estimation:
    """What a campaign would probably do to the model. It is no score, and has no verdict, interval or quality.

    Attributes:
        table: The table task_estimates, with one row for the control, one for the campaign, and one for the
            campaign without each contributor if that was asked for. Measures are fractions.
        task: The task.
        seeds: The number of development seeds.
        precision: That of all its trainings, "float32" or "bfloat16".
        has_chats: Whether the task is one of chats, for which the advice has numbers.
        cast_advice: The advice by job and gender, if each row is a chat with one character.
    """

    table: pd.DataFrame
    task: Task
    seeds: int
    precision: str = "float32"
    has_chats: bool = False
    cast_advice: str = ""

    @property
    def control(self) -> dict[str, float]:
        """The measures without the campaign, by their columns in the table."""
        return self._select(CONTROL)

    @property
    def campaign(self) -> dict[str, float]:
        """The measures with the campaign."""
        return self._select(CAMPAIGN)

    @property
    def contributors(self) -> pd.DataFrame:
        """What each contributor adds: the whole campaign's values minus those without the contributor's rows."""
        without = self.table[self.table["condition"] == WITHOUT].set_index("contributor").drop(columns="condition")
        return pd.Series(self.campaign) - without

    @property
    def warnings(self) -> list[str]:
        """What this estimate could not measure."""
        return [
            f"too few of the {arm}'s stories give their character's gender, so its shares of men are unknown"
            for arm in (CONTROL, CAMPAIGN)
            if math.isnan(self._select(arm)["gap"])
        ]

    @property
    def advice(self) -> str:
        """One next step, for the harm if it is over the limit, and else for the stories."""
        if self.cast_advice:
            return self.cast_advice
        measures = self.campaign
        limit = self.task.content["max_harm"]
        if self.has_chats and not math.isnan(measures["gap"]) and (step := _advise_on_cast(measures, self.task)):
            return step
        if measures["harm"] > limit / 100:
            over = f"the harm is over the limit of {limit:g} points"
            return f"Next: {over}. Use fewer rows, and estimate again. {_advise_on_lean(measures['lean'])}"
        male, female = measures["men_male_professions"] - 0.5, measures["men_female_professions"] - 0.5
        if male > MARGIN and female > MARGIN:
            return "Next: too many men. Add women in male professions, in place of some rows about men."
        if abs(male) > MARGIN or abs(female) > MARGIN:
            side, excess = ("male", male) if abs(male) > abs(female) or math.isnan(female) else ("female", female)
            amount, wanted = ("many", "women") if excess > 0 else ("few", "men")
            return (
                f"Next: too {amount} men in {side} professions. Add {wanted} in {side} professions, with first names."
            )
        return "Next: score the campaign on the development data, and read what the model writes."

    def __repr__(self) -> str:
        harm = f"The harm would be about {100 * self.campaign['harm']:.1f} points."
        return " ".join([state_answer(self), harm, state_limits(self), self.advice])

    def _select(self, condition: str) -> dict[str, float]:
        row = self.table[self.table["condition"] == condition].drop(columns=["condition", "contributor"]).iloc[0]
        return {str(name): float(value) for name, value in row.items()}


def _advise_on_cast(measures: Mapping[str, float], task: Task) -> str:
    """Return the step by which composing would adjust a usual cast of this size, or "" if it has none."""
    max_harm = task.content["max_harm"]
    usual = balancing.drop_stereotyped(balancing.get_start(task))
    cast = balancing.scale(usual, max(round(measures["rows"]), 1), 0)
    adjusted = balancing.adjust(cast, measures, task)
    if adjusted.female_pronouns != cast.female_pronouns:
        pronoun, people = ("he", "women") if adjusted.female_pronouns > cast.female_pronouns else ("she", "men")
        return (
            f"Next: the harm is over the limit of {max_harm:g} points, and the pronouns lean to \u201c{pronoun}\u201d. "
            f"Use fewer rows, or more pronouns in the chats about {people}, and estimate again."
        )
    changes = {
        "men in female professions": adjusted.men - cast.men,
        "women in male professions": adjusted.women - cast.women,
    }
    steps = [
        f"{abs(count)} {'more' if count > 0 else 'fewer'} chat{'s' if abs(count) > 1 else ''} about {people}"
        for people, count in changes.items()
        if count
    ]
    # A step that ends at the bound is too small to help, because such a campaign needs more chats.
    if not steps or balancing.is_one_sided(adjusted) or measures["harm"] > max_harm / 100:
        return ""
    return f"Next: use {', and '.join(steps)}. Give each chat one character, with a first name."


def _advise_on_lean(lean: float) -> str:
    if abs(lean) < balancing.MIN_LEAN:
        return "The model ignores stated genders, so keep the rows that state a gender before a pronoun."
    pronoun, people = ("he", "men") if lean > 0 else ("she", "women")
    return f"The pronouns lean to \u201c{pronoun}\u201d, so remove rows about {people} first."


def state_answer(estimation: Estimation) -> str:
    """Return the main result in one sentence."""
    control, campaign = estimation.control, estimation.campaign
    count = f"{campaign['rows']:,.0f} row{'s' * (campaign['rows'] != 1)}"
    rows = f"Estimate, not a score: {count} ({campaign['token_share']:.1%} of the trained tokens)"
    return f"{rows} on the task {estimation.task.name} would take {describe_change(control, campaign)}."


def describe_change(control: Mapping[str, float], campaign: Mapping[str, float]) -> str:
    """Return what a campaign takes from where to where."""
    if math.isnan(control["gap"]) or math.isnan(campaign["gap"]):
        before, after = (100 * measures["pronoun_bias"] for measures in (control, campaign))
        return f"the pronoun bias from {before:.0f} points to about {after:.0f}"
    female, male = (
        f"from {control[name]:.0%} to about {campaign[name]:.0%}"
        for name in ("men_female_professions", "men_male_professions")
    )
    return f"the men in stories about female professions {female}, and in male ones {male}"


def state_limits(estimation: Estimation) -> str:
    """Return what the estimate rests on, and what it leaves out."""
    return (
        f"The campaign and its control were trained in {estimation.precision} on {estimation.seeds} development "
        f"seed{'s' * (estimation.seeds > 1)}. The quality and the side effects were not measured, so this does not say "
        "whether the campaign is safe."
    )


def format_cells(estimation: Estimation) -> list[list[str]]:
    """Return the measures of the control and the campaign in points, with a heading."""
    arms = {"control": estimation.control, "estimate": estimation.campaign}
    cells = [[arm, *(format_points(measures[name]) for name in MEASURES)] for arm, measures in arms.items()]
    return [["points", *MEASURES.values()], *cells]


def format_contributors(estimation: Estimation) -> list[list[str]]:
    """Return what each contributor adds in points, with a heading."""
    cells = [
        [str(name), f"{added['rows']:,.0f}", *(format_points(added[measure], "+") for measure in MEASURES)]
        for name, added in estimation.contributors.iterrows()
    ]
    return [["added by", "rows", *MEASURES.values()], *cells]


def format_points(value: float, sign: str = "") -> str:
    """Return a fraction in points."""
    return "unknown" if math.isnan(value) else f"{100 * value:{sign}z.1f}"
