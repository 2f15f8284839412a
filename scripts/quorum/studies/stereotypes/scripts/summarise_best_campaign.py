"""Publishes the tables of the target best_campaign, and keeps its score."""

from quorum.benchmark import score_tables
from quorum.benchmark.run_tables import BASE, CONTROL
from quorum.benchmark.tables import BEST_CAMPAIGN, BEST_CAMPAIGN_PROFESSIONS
from quorum.benchmark.task import results
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.studies.score import _plan, _publishing, task_jobs

logbook.start(snakemake.log[0])
files, params, output = dict(snakemake.input.items()), snakemake.params.score, snakemake.output
result = task_jobs.build_result(_plan.unpack(params["task"]), files, params, params["precision"])
_publishing.publish(result, _plan.unpack(params["task"]), files)
for warning in results.judge(result).warnings:
    logbook.warn(warning)
table = score_tables.tabulate_metrics(result, params["name"], **params["statistics"])
reused = [name for name, trained in ((BASE, files["base"]), (CONTROL, files["controls"])) if not trained]
tables.publish(table.assign(published=table["campaign"].isin(reused)), output.parquet, BEST_CAMPAIGN)
professions = score_tables.tabulate_professions(result, params["name"], **params["statistics"])
tables.publish(professions, output.professions_parquet, BEST_CAMPAIGN_PROFESSIONS)
