"""The mix of a monitored campaign against the stereotype, in which a corrected row replaces the earlier one."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field

import pandas as pd

from quorum.planner.kit import stereotype_goal
from quorum.planner.kit.combining import MEMBER
from quorum.planner.kit.mix import MAX_CHARACTERS, Mix
from quorum.studies.bargaining.monitor.judging import ACCEPTED
from quorum.studies.bargaining.monitor.records import Seen
from quorum.workflow.chain.best_results import Evidence


@dataclass
class CurrentMix:
    """Verdicts are only added to, so each row is read once. replaced: the rows that each file has corrected."""

    evidence: Evidence
    mix: Mix = field(default_factory=lambda: Mix(Counter(), Counter(), Counter()))
    replaced: Counter[str] = field(default_factory=Counter)
    _rows: dict[tuple[str, int], Mix] = field(default_factory=dict)
    _read: int = 0

    def update(self, seen: Seen) -> None:
        """Count the new verdicts. A row is known by its place in the kit, and by its member or else its file."""
        new, self._read = seen.verdicts.iloc[self._read :], len(seen.verdicts)
        new = new[(new["stage"] == ACCEPTED) & (new["text"].str.len() <= MAX_CHARACTERS)]
        files = pd.Series(seen.files["file"].to_numpy(), seen.files["number"])
        for number, row, agent, text in new[["number", "row", "agent", "text"]].itertuples(index=False):
            is_assigned = agent.casefold() in MEMBER.findall(files[number].casefold())
            key = (agent.casefold() if is_assigned else files[number], row)
            own = stereotype_goal.flag(self.evidence, [text])[1]
            if earlier := self._rows.get(key):
                self.mix, self.replaced[files[number]] = self.mix - earlier, self.replaced[files[number]] + 1
            self.mix, self._rows[key] = self.mix + own, own

    def describe(self) -> list[str]:
        """Return a sentence on the corrections, if there are any."""
        names = ", ".join(f"{count:,} in {name}" for name, count in self.replaced.most_common(5))
        total = self.replaced.total()
        return [f"Accepted rows that replace earlier versions in the mix: {total:,} ({names})."] * bool(total)
