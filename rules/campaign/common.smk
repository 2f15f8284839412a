# What the rules of the chain share. Their input and parameter functions are in scripts/quorum/workflow/chain.

from quorum.measures.quality import items as quality_items
from quorum.tools.compose.cast_plan import CastPlan
from quorum.tools.estimate.estimate_jobs import EstimateJobs
from quorum.workflow.chain import summary_jobs
from quorum.workflow.chain.training_jobs import TrainingJobs
from quorum.workflow.jobs import engine

# A job of a cluster has one core of its node.
JOBS = TrainingJobs(config, IS_MODULE, shipped, lambda: engine.count_cores(workflow) if IS_MAIN else 1)
USER_SCORES = summary_jobs.UserScores(JOBS)
BEST_SCORES = summary_jobs.BestScores(JOBS)
CASTS = CastPlan(JOBS)
ESTIMATE_JOBS = EstimateJobs(JOBS, lambda: CASTS.count_threads(1))
QUALITY_INPUTS = {
    "general": rules.retrieve_occupations.output.general,
    "quality_items": [shipped(quality_items.QUESTIONS), shipped(quality_items.PASSAGES)],
}
