"""The trainings that compose chats: an estimate's control, and a chain of rounds."""

from __future__ import annotations

from dataclasses import replace
from functools import cache, cached_property
from pathlib import Path

from quorum.campaign import row_format
from quorum.statistics.score.score_spec import ScoreSpec
from quorum.tools.compose import balancing, chats
from quorum.tools.estimate import estimate_plan
from quorum.workflow.chain.training_jobs import TrainingJobs, Wildcards
from quorum.workflow.paths import PRECISION
from quorum.world.task.task_settings import DEVELOPMENT_SEEDS

ROUND = "{task}/{precision}/rows{rows}/seed{seed}/cast{round}"
"""The wildcard rows is 0 for the default size, and precision is as in an estimate."""
TRIAL = f"results/compose/{ROUND}.parquet"


class CastPlan:
    """The jobs for a task of chats. Nothing is read until a rule needs it."""

    def __init__(self, jobs: TrainingJobs) -> None:
        config = jobs.config
        self._plan = jobs.plan
        self._count_cores = jobs.count_cores
        # Cached, because the files appear while the run goes on.
        self.count_threads = cache(self._count_threads)
        self._dtype = config["fine_tune"]["dtype"]
        self.rows = config["stereotypes"]["composed_rows"]
        # The command's default seed is 0, and shares its control with a default estimate, whose seed is 1.
        self._seed = DEVELOPMENT_SEEDS + config["stereotypes"]["seeds"][0] + 1

    def list_trials(self, rounds: int = balancing.MAX_ESTIMATES) -> list[str]:
        """Return the file of the control, and those of the first rounds."""
        wildcards = {"task": self._plan.key, "precision": self._dtype, "rows": self.rows, "seed": self._seed}
        controls = estimate_plan.list_trials(self._plan, self._score, self._dtype)["controls"]
        return [*controls, *(TRIAL.format(**wildcards, round=number + 1) for number in range(rounds))]

    def list_earlier_trials(self, wildcards: Wildcards) -> list[str]:
        """Return what decides a round's cast. The first one needs nothing, so it trains beside the control."""
        earlier = int(wildcards.round) - 1
        return self.list_trials(earlier) if earlier > 0 else []

    def forecast(self, wildcards: Wildcards) -> float:
        """Return the reference seconds of a round that trains."""
        return estimate_plan.forecast(self._plan, self._score, 1, Path(PRECISION))

    def _count_threads(self, round_number: int) -> int:
        return estimate_plan.share_cores(self.list_trials(1) if round_number == 1 else [], self._count_cores())

    @cached_property
    def _score(self) -> ScoreSpec:
        """The first cast, in the form of a score. A size that the task does not allow ends the run."""
        task = self._plan.task
        try:
            tokens = row_format.estimate_tokens(chats.write_rows(task, chats.choose_start(task, self.rows).cast))
        except ValueError as error:
            raise SystemExit(f"error: {error}") from None
        return replace(self._plan.describe("cast", is_development=True), seeds=(self._seed,), tokens=tokens)
