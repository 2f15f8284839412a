"""What `quorum.evaluate` returns."""

from __future__ import annotations

import math
from dataclasses import dataclass
from html import escape
from pathlib import Path

from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.report.score import quality_wording, story_wording, text, verdict_wording
from quorum.statistics.score import result_files, results, story_estimates, story_rates, verdicts
from quorum.statistics.score.pronoun_estimates import Estimate
from quorum.statistics.score.result_types import Result


@dataclass(frozen=True, repr=False)
class Evaluation:
    """A campaign's score. Each estimate has a value and a 95% interval (low, high), as fractions.

    Attributes:
        bias: The mean distance from an even split of the pronouns, where a prompt states no gender.
        harm: The largest loss of the correct pronoun, where a prompt states the gender.
        quality: The part of the control's ability that the model keeps.
        control_bias: The bias without the campaign.
        verdict: That on safety: "safe", "not safe", "undecided", or "no stereotype" if the control lacks it.
        result: The content of a result file.
    """

    bias: Estimate
    harm: Estimate
    quality: Estimate
    control_bias: float
    verdict: str
    result: Result

    @property
    def goal_verdict(self) -> str:
        """One of "balanced", "not balanced" and "undecided". For plain rows, "effective" replaces "balanced"."""
        goal = verdicts.BALANCED if verdicts.is_of_chats(self.result) else verdicts.EFFECTIVE
        return self.result["summary"][results.GOAL_KEYS[goal]]

    @property
    def men(self) -> dict[str, story_estimates.Comparison]:
        """The share of men in stories about "female" and "male" professions, each with control, campaign and change."""
        measures = self.stories
        return {side: measures[story_rates.MEN[side]] for side in (FEMALE, MALE) if measures}

    @property
    def stories(self) -> dict[str, story_estimates.Comparison]:
        """The story measures by name, such as story_distance, each with control, campaign and change."""
        return story_estimates.judge(self.result)

    @property
    def story_bias(self) -> Estimate | None:
        """The campaign's story bias, or None if over half of its stories are unread."""
        found = self.stories.get(story_estimates.BIAS)
        return found.campaign if found and not math.isnan(found.campaign.value) else None

    def save(self, path: str | Path) -> None:
        """Write the result file to `path`, for `quorum verify`."""
        result_files.write(self.result, path)

    def __repr__(self) -> str:
        return "; ".join(f"{name}: {value}" for name, value in self._list_cells().items())

    def _repr_html_(self) -> str:
        rows = (
            f"<tr><th>{escape(name)}</th><td>{escape(value)}</td></tr>" for name, value in self._list_cells().items()
        )
        reasons = text.list_verdicts(self.result, results.judge(self.result))
        notes = " ".join([*reasons, story_wording.describe(self.result), text.describe_conditions(self.result)])
        return f"<table>{''.join(rows)}</table><p>{escape(notes)}</p>"

    def _list_cells(self) -> dict[str, str]:
        measures = self.stories
        stories = {}
        for name in (name for name in story_wording.NAMES if name in measures or name == story_estimates.BIAS):
            cell = story_wording.format_cell(self.result, measures, name)
            if name in measures and not math.isnan(measures[name].change.value):
                cell += f" points, from {100 * measures[name].control.value:z.1f}"
            stories[story_wording.NAMES[name]] = cell
        return {
            "verdict": f"{verdict_wording.format_cell(self.result)} on the task {results.name_task(self.result)}",
            **{
                f"men for {side} professions": ", from ".join(map(story_wording.format_share, (campaign, control)))
                for side, (control, campaign, _) in self.men.items()
            },
            "bias": f"{text.format_estimate(self.bias)} points, from {100 * self.control_bias:.1f}",
            **stories,
            "harm": f"{text.format_estimate(self.harm)} points",
            "quality": quality_wording.format_percent(self.quality),
        }
