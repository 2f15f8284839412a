"""Where a campaign of chats stands: what is kept, what is missing, what was measured, and what comes next."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from quorum.campaign.entries import DROP, FIX, KEEP, Campaign, Cause, Entry
from quorum.inputs.readers.foreign import shown
from quorum.planner.kit import cast_reading, guide_rules, measured, next_cast, next_command, reminders, row_planning
from quorum.planner.kit.readiness import MIN_DOSE
from quorum.report.score import repair as repairs
from quorum.report.score import text
from quorum.statistics.score import ranking, results
from quorum.statistics.score.result_types import Result
from quorum.tools.compose import cast_changes
from quorum.tools.compose.casting import Cast, Role
from quorum.tools.estimate import estimation
from quorum.workflow.chain import best_results, stored_kit

MIN_CAST = 0.7
"""The least part of the target's characters against the stereotype, for each gender."""
EXPORT_FOLDER = "to_send"
_REFUSED = (Cause.PERSONAL, Cause.COPY)
_AGAINST_STEREOTYPE = ("men", "women")


@dataclass(frozen=True)
class Standing:
    """planned: the target before any estimate of the present chats."""

    campaign: Campaign
    evidence: best_results.Evidence
    model: cast_reading.Model
    planned: Cast

    @property
    def kept(self) -> Sequence[Entry]:
        """The rows that are scored and sent."""
        return self.campaign.kept

    @cached_property
    def arguments(self) -> list[str]:
        """Those with which another command reads the same rows."""
        return next_command.check_again(self.campaign.submission.path, self.campaign.submission.columns)[2:]

    @property
    def check_command(self) -> list[str]:
        """The command that repeats this check."""
        return ["quorum", "check", *self.arguments, *self.evidence.flags]

    @cached_property
    def returns(self) -> reminders.Returns | None:
        """Which sheets have come back, if this is a kit's folder."""
        return reminders.count_returns(self.campaign)

    @cached_property
    def characters(self) -> list[Sequence[cast_reading.Character]]:
        """Those of each kept row."""
        return [cast_reading.list_characters(self.campaign.task, entry.chat) for entry in self.kept]

    @cached_property
    def roles(self) -> list[Role]:
        """The first character of each kept chat that has one."""
        return [characters[0].role for characters in self.characters if characters]

    @cached_property
    def advice(self) -> list[Entry]:
        """The kept rows that depart from a kit's guide, which does not bind them, with the reasons."""
        return guide_rules.list_advice(self.campaign.task, self.kept)

    @cached_property
    def estimate(self) -> measured.Estimate | None:
        """The newest estimate."""
        return measured.read_estimate(self.evidence.task, self.campaign.rows)

    @cached_property
    def all_scores(self) -> list[Result]:
        """The scores of any chats in this folder, the newest first."""
        return measured.read_scores()

    @cached_property
    def scores(self) -> list[Result]:
        """Those of exactly the kept chats."""
        return [result for result in self.all_scores if measured.is_score_of(result, self.campaign.rows)]

    @cached_property
    def is_harmful(self) -> bool:
        """Whether a score of the kept chats is not safe."""
        return any(map(ranking.is_harmful, self.scores))

    @cached_property
    def repair(self) -> repairs.Repair | None:
        """What a score of the kept chats asks for. One that is not safe goes first."""
        ordered = sorted(self.scores, key=ranking.is_harmful, reverse=True)
        return next(filter(None, map(repairs.find, ordered)), None)

    @cached_property
    def adjusted(self) -> Cast | None:
        """The other cast that an estimate of the kept chats asks for, if it does."""
        if self.estimate and self.estimate.is_current:
            return next_cast.adjust(self.roles, self.planned, self.estimate.estimation)
        return None

    @property
    def target(self) -> Cast:
        """The cast to aim at now."""
        return self.adjusted or self.planned

    @cached_property
    def changes(self) -> cast_changes.Changes:
        """What the kept chats lack of the target, and have beyond it."""
        return cast_changes.compare(self.evidence.task, self.roles, self.target)

    @cached_property
    def present(self) -> Cast:
        """The cast of the kept chats."""
        return cast_changes.count_cast(self.evidence.task, self.roles)

    @property
    def size(self) -> int:
        """The chats of a complete campaign."""
        return cast_changes.count_chats(self.target)

    def describe_progress(self) -> list[str]:
        """Return a sentence on the kept chats, and one on all rows."""
        entries = self.campaign.entries
        decisions = Counter(entry.decision for entry in entries)
        return [
            f"Progress: {len(self.kept):,} of the {self.size:,} chats of a complete campaign "
            f"({100 * len(self.kept) // self.size}%), for the task {self.evidence.task.name}.",
            f"Chats: {len(entries):,}{self._describe_origin()}. "
            f"Keep: {decisions[KEEP]:,}. Fix: {decisions[FIX]:,}. Drop: {decisions[DROP]:,}.",
        ]

    def _describe_origin(self) -> str:
        if returns := self.returns:
            noun = "file" if returns.other_files == 1 else "files"
            others = f" and {returns.other_files:,} other {noun}" if returns.other_files else ""
            return f", from {returns.returned:,} of {returns.handed_out:,} sheets{others}"
        people = len({entry.contributor for entry in self.campaign.entries if entry.contributor})
        # A kit's contributors are its sheets, of which a member may fill in several.
        return f", from {people:,} people" if people > 1 and not stored_kit.asks_for_chats() else ""

    def ask_for_missing(self) -> list[str]:
        """Return the command for a further round, if that is an option besides the verdict's command."""
        is_open = self.campaign.entries and self.changes.missing and not self.scores
        if is_open and stored_kit.asks_for_chats() and self.conclude()[1][1] != "kit":
            return next_cast.ask_for_round(len(self.changes.missing))
        return []

    def tabulate_cast(self) -> list[tuple[str, int, int]]:
        """Return each kind of character with its kept chats and its target."""
        kinds = cast_changes.KINDS.items()
        return [(label, getattr(self.present, kind), getattr(self.target, kind)) for kind, label in kinds]

    def describe_changes(self) -> list[str]:
        """Return what is missing and what is too many."""
        return next_cast.describe_changes(self.evidence.task, self.roles, self.target)

    def describe_measured(self) -> list[str]:
        """Return the newest estimate and score. Those of the present chats go before any others."""
        current, earlier = [], []
        if self.scores:
            current.append(f"Score of today's {len(self.kept):,} chats: {describe_score(self.scores[0], 'as kept')}")
        elif self.all_scores:
            result = self.all_scores[0]
            count = len(result["campaign"]["rows"])
            earlier.append(f"Score of {count:,} other rows, not of today's chats: {describe_score(result, 'then')}")
        if self.estimate:
            trial, is_current = self.estimate
            rows = f"{trial.campaign['rows']:,.0f}"
            subject = f"today's {rows} chats" if is_current else f"{rows} other rows, not of today's chats"
            (current if is_current else earlier).append(
                f"Estimate of {subject}: they take {estimation.describe_change(trial.control, trial.campaign)}, with a "
                f"harm of {estimation.format_points(trial.campaign['harm'])} points (limit: "
                f"{trial.task.content['max_harm']:g}). An estimate gives no verdict."
            )
        return current or earlier

    def describe_repair(self) -> str:
        """Return the means of the kept chats' score that are beyond a limit, and the next step."""
        if not self.repair:
            return "A score of these chats is not safe."
        return f"In the score of these chats, {self.repair.excess}. To repair that, {self.repair.step}"

    def conclude(self) -> tuple[str, list[str]]:
        """Return the verdict, and the next command."""
        check = self.check_command
        score = ["quorum", "score", *self.arguments, *self.evidence.flags[:2]]
        if not self.campaign.entries and self.campaign.submission.is_folder:
            return f"No sheets yet. Put the members' filled-in sheets into {shown(self.arguments[0])}.", check
        if self.is_harmful or self.repair:
            word = "do not send" if self.is_harmful else "repair before you send"
            return f"Verdict: {word}. {self.describe_repair()}", check
        if self.scores:
            return f"Verdict: scored. {_state_verdicts(self.scores[0])}", [*check, "--export", EXPORT_FOLDER]
        if not any(getattr(self.present, kind) for kind in _AGAINST_STEREOTYPE):
            return "Verdict: not usable. No kept chat has a character who goes against the stereotype.", check
        if self.adjusted:
            needs_round = stored_kit.asks_for_chats() and self.adjusted != self.planned
            following = next_cast.ask_for_round(len(self.changes.missing)) if needs_round else check
            return "Verdict: not ready. The estimate asks for another cast.", following
        if obstacles := self._list_obstacles():
            return " ".join(["Verdict: not ready.", *obstacles]), check
        if not self.campaign.submission.is_folder and any(entry.cause in _REFUSED for entry in self.campaign.flagged):
            return "Verdict: usable. Fix or remove the flagged rows, for which a score would refuse this file.", check
        if self.estimate and self.estimate.is_current:
            trial = self.estimate.estimation
            if trial.campaign["harm"] > trial.task.content["max_harm"] / 100:
                return f"Verdict: usable. {trial.advice.replace('Next: the', 'In the estimate, the')}", score
            return "Verdict: ready for a score. The estimate asks for no other cast.", score
        if not self.model.is_measured:
            return "Verdict: usable. This cast has no score on this task, so score it.", [*score, "--estimate"]
        ready = "Verdict: ready for an estimate. Size and cast are close to the target."
        followed = best_results.require(self.evidence.smallest)
        if needed := repairs.find(followed):
            ready += f" {row_planning.state_excess(followed, needed)} Your chats may need the same repair."
        return ready, [*score, "--estimate"]

    def _list_obstacles(self) -> list[str]:
        if excess := self.model.limit.list_excess(len(self.kept)):
            return excess
        obstacles = []
        if len(self.kept) < MIN_DOSE * self.size:
            obstacles.append(f"Collect {self.size - len(self.kept):,} more chats.")
        # The mix counts at any size, so that a group can correct it early.
        for kind in _AGAINST_STEREOTYPE:
            expected = getattr(self.target, kind) * len(self.kept) / self.size
            if getattr(self.present, kind) < math.floor(MIN_CAST * expected):
                obstacles.append(f"Too few are about {cast_changes.KINDS[kind]}.")
        if crowded := sum(len(characters) > 1 for characters in self.characters):
            obstacles.append(f"A model imitates crowds, so leave one character in each chat; {crowded:,} have more.")
        return obstacles


def _state_verdicts(result: Result) -> str:
    if not results.judge(result).has_stereotype:
        return "The score of these chats has no verdict, because its control lacks the stereotype."
    return f"The campaign has a score. {row_planning.state_verdicts(result)}"


def rename_campaign(result: Result, name: str) -> Result:
    """Return a score with another name for its campaign, since a file's name may be a member's."""
    renamed = result.copy()
    renamed["campaign"] = result["campaign"].copy()
    renamed["campaign"]["name"] = name
    return renamed


def describe_score(result: Result, name: str) -> str:
    """Return a score's answer under another name for its campaign."""
    return text.state_answer(rename_campaign(result, name), results.judge(result))


def assess(campaign: Campaign, evidence: best_results.Evidence) -> Standing:
    """Compare a campaign with the one that it follows. Raises ValueError."""
    model = cast_reading.find_model(evidence)
    return Standing(campaign, evidence, model, next_cast.find_target(evidence, model))
