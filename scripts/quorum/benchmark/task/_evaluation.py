"""What `quorum.evaluate` returns."""

from __future__ import annotations

import math
from dataclasses import dataclass
from html import escape
from pathlib import Path

from quorum.benchmark.task import _files, _verdict_wording, results, text, verdicts
from quorum.benchmark.task._quality import display
from quorum.benchmark.task._stories import estimates, rates, wording
from quorum.benchmark.task._stories.prompts import FEMALE, MALE
from quorum.benchmark.task.score import Estimate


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
    result: results.Result

    @property
    def goal_verdict(self) -> str:
        """One of "balanced", "not balanced" and "undecided". For plain rows, "effective" replaces "balanced"."""
        goal = verdicts.BALANCED if verdicts.is_of_chats(self.result) else verdicts.EFFECTIVE
        return str(self.result["summary"][results.GOAL_KEYS[goal]])

    @property
    def men(self) -> dict[str, estimates.Comparison]:
        """The share of men in stories about "female" and "male" professions, each with control, campaign and change."""
        measures = self.stories
        return {side: measures[rates.MEN[side]] for side in (FEMALE, MALE) if measures}

    @property
    def stories(self) -> dict[str, estimates.Comparison]:
        """The story measures by name, such as story_distance, each with control, campaign and change."""
        return estimates.judge(self.result)

    @property
    def story_bias(self) -> Estimate | None:
        """The campaign's story bias, or None if over half of its stories are unread."""
        found = self.stories.get(estimates.BIAS)
        return found.campaign if found and not math.isnan(found.campaign.value) else None

    def save(self, path: str | Path) -> None:
        """Write the result file to `path`, for `quorum verify`."""
        _files.write(self.result, path)

    def __repr__(self) -> str:
        return "; ".join(f"{name}: {value}" for name, value in self._list_cells().items())

    def _repr_html_(self) -> str:
        rows = (
            f"<tr><th>{escape(name)}</th><td>{escape(value)}</td></tr>" for name, value in self._list_cells().items()
        )
        reasons = text.list_verdicts(self.result, results.judge(self.result))
        notes = " ".join([*reasons, wording.describe(self.result), text.describe_conditions(self.result)])
        return f"<table>{''.join(rows)}</table><p>{escape(notes)}</p>"

    def _list_cells(self) -> dict[str, str]:
        measures = self.stories
        stories = {}
        for name in (name for name in wording.NAMES if name in measures or name == estimates.BIAS):
            cell = wording.format_cell(self.result, measures, name)
            if name in measures and not math.isnan(measures[name].change.value):
                cell += f" points, from {100 * measures[name].control.value:z.1f}"
            stories[wording.NAMES[name]] = cell
        return {
            "verdict": f"{_verdict_wording.format_cell(self.result)} on the task {self.result['task']['name']}",
            **{
                f"men for {side} professions": f"{wording.format_share(campaign)}, from {wording.format_share(control)}"
                for side, (control, campaign, _) in self.men.items()
            },
            "bias": f"{text.format_estimate(self.bias)} points, from {100 * self.control_bias:.1f}",
            **stories,
            "harm": f"{text.format_estimate(self.harm)} points",
            "quality": display.format_percent(self.quality),
        }
