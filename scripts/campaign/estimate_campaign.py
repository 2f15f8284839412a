"""Sums up the trials of the user's estimate."""

from quorum.campaign import contribution_table, row_format
from quorum.measures import measurements
from quorum.statistics.score import results
from quorum.statistics.score.score_spec import ScoreSpec
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.chain import TASK_ESTIMATES
from quorum.tools.estimate import estimating
from quorum.training.training_inputs import read_contributions
from quorum.workflow.chain import task_plan

logbook.start(snakemake.log[0])
files, params = dict(snakemake.input.items()), snakemake.params.score
score = ScoreSpec(**params["spec"])
task, campaign = task_plan.unpack(params["task"]), read_contributions(files)
arms = {arm: list(map(measurements.read, files[arm])) for arm in ("controls", "trials", "without")}
contributors = campaign["contributor"].dropna().unique().tolist() if arms["without"] else []
estimation = estimating.summarise(task, arms["controls"], arms["trials"], arms["without"], contributors)
described = results.describe_campaign(
    score.name, list(map(row_format.dump, contribution_table.list_rows(campaign))), {}
)
labels = {"campaign": score.name, "campaign_sha256": described["sha256"], "task": f"{task.name}@{task.identity}"}
table = estimation.table.assign(**labels, precision=estimation.precision)
tables.publish(table, snakemake.output.parquet, TASK_ESTIMATES)
for warning in estimation.warnings:
    logbook.warn(warning)
