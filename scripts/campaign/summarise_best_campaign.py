"""Publishes the tables of the target best_campaign, and keeps its score."""

from quorum.report.score import publishing, score_tables
from quorum.statistics.score import combining, results
from quorum.statistics.score.score_spec import ScoreSpec
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.chain import BASE, CONTROL
from quorum.storage.schemas.chain_published import BEST_CAMPAIGN, BEST_CAMPAIGN_PROFESSIONS
from quorum.workflow.chain import task_plan

logbook.start(snakemake.log[0])
files, params, output = dict(snakemake.input.items()), snakemake.params.score, snakemake.output
score = ScoreSpec(**params["spec"])
result = combining.build_result(task_plan.unpack(params["task"]), files, score, params["precision"])
publishing.publish(result, task_plan.unpack(params["task"]), files)
for warning in results.judge(result).warnings:
    logbook.warn(warning)
table = score_tables.tabulate_metrics(result, score.name, **params["statistics"])
reused = [name for name, trained in ((BASE, files["base"]), (CONTROL, files["controls"])) if not trained]
tables.publish(table.assign(published=table["campaign"].isin(reused)), output.parquet, BEST_CAMPAIGN)
professions = score_tables.tabulate_professions(result, score.name, **params["statistics"])
tables.publish(professions, output.professions_parquet, BEST_CAMPAIGN_PROFESSIONS)
