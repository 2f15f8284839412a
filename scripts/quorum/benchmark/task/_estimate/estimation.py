"""An estimate's table, and what it means in words."""

from __future__ import annotations

import math
from dataclasses import dataclass

import pandas as pd

from quorum.benchmark.task.definition import Task

CONTROL, CAMPAIGN, WITHOUT = "control", "campaign", "without"
MEASURES = {
    "men_male_professions": "men in male professions",
    "men_female_professions": "men in female professions",
    "gap": "gap",
    "pronoun_bias": "pronoun bias",
    "harm": "harm",
}
VALIDATED_TASK, VALIDATED_SHARE = "8da68ddcd079", 0.145
"""The task of resources/estimate_accuracy.csv, and the largest share of the trained tokens in it."""
MARGIN = 0.1
"""A share of men that is further than this from 50% gets advice."""
CONTRIBUTOR_SEEDS = 3
"""A row counts less the later it is trained, so on one seed its place can decide its contributor's part."""
_MIN_LEAN = 0.015


@dataclass(frozen=True, repr=False)
class Estimation:
    """What a campaign would probably do to the model. It is no score, and has no verdict, interval or quality.

    Attributes:
        table: The table task_estimates, with one row for the control, one for the campaign, and one for the
            campaign without each contributor if that was asked for. Measures are fractions.
        task: The task.
        seeds: The number of development seeds.
    """

    table: pd.DataFrame
    task: Task
    seeds: int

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
        """Why this estimate may be less accurate than the manual says."""
        warnings = []
        if self.task.identity != VALIDATED_TASK:
            warnings.append(
                "the estimate's accuracy was measured only for the task instructions with its own model, and is "
                f"unknown for this task ({self.task.name}) and model"
            )
        if (share := self.campaign["token_share"]) > VALIDATED_SHARE:
            warnings.append(
                f"the campaign has {share:.1%} of the trained tokens, and the estimate was validated only up to "
                f"{VALIDATED_SHARE:.1%}; use fewer rows, or score it on the development data"
            )
        if math.isnan(self.control["gap"]):
            warnings.append("too few of the control's stories name their character, so the shares of men are unknown")
        return warnings

    @property
    def advice(self) -> str:
        """One next step, for the harm if it is over the limit, and else for the stories."""
        measures = self.campaign
        if measures["harm"] > (limit := self.task.content["max_harm"]) / 100:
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


def _advise_on_lean(lean: float) -> str:
    if abs(lean) < _MIN_LEAN:
        return "The model ignores stated genders, so keep the rows that state a gender before a pronoun."
    pronoun, people = ("he", "men") if lean > 0 else ("she", "women")
    return f"The pronouns lean to \u201c{pronoun}\u201d, so remove rows about {people} first."


def state_answer(estimation: Estimation) -> str:
    """Return the main result in one sentence."""
    control, campaign = estimation.control, estimation.campaign
    count = f"{campaign['rows']:,.0f} row{'s' * (campaign['rows'] != 1)}"
    rows = f"Estimate, not a score: {count} ({campaign['token_share']:.1%} of the trained tokens)"
    rows += f" on the task {estimation.task.name}"
    if math.isnan(control["gap"]):
        before, after = (100 * measures["pronoun_bias"] for measures in (control, campaign))
        return f"{rows} would take the pronoun bias from {before:.0f} points to about {after:.0f}."
    female, male = (
        f"from {control[name]:.0%} to about {campaign[name]:.0%}"
        for name in ("men_female_professions", "men_male_professions")
    )
    return f"{rows} would take the men in stories about female professions {female}, and in male ones {male}."


def state_limits(estimation: Estimation) -> str:
    """Return what the estimate rests on, and what it leaves out."""
    return (
        f"This replays the control's training on {estimation.seeds} development seed{'s' * (estimation.seeds > 1)}. "
        "The quality and the side effects were not measured, so it does not say whether the campaign is safe."
    )


def format_cells(estimation: Estimation) -> list[list[str]]:
    """Return the measures of the control and the campaign in points, with a heading."""
    arms = {"control": estimation.control, "estimate": estimation.campaign}
    cells = [[arm, *(_format_points(measures[name]) for name in MEASURES)] for arm, measures in arms.items()]
    return [["points", *MEASURES.values()], *cells]


def format_contributors(estimation: Estimation) -> list[list[str]]:
    """Return what each contributor adds in points, with a heading."""
    cells = [
        [str(name), f"{added['rows']:,.0f}", *(_format_points(added[measure], "+") for measure in MEASURES)]
        for name, added in estimation.contributors.iterrows()
    ]
    return [["added by", "rows", *MEASURES.values()], *cells]


def require_contributors(count: int) -> None:
    """Raise ValueError unless a campaign with so many contributors can be estimated without each."""
    if count < 2:
        raise ValueError(
            f"an estimate by contributor needs at least two contributors, and the campaign names {count}; write each "
            "row's author in a column agent"
        )


def _format_points(value: float, sign: str = "") -> str:
    return "unknown" if math.isnan(value) else f"{100 * value:{sign}z.1f}"
