"""Estimates the user's campaign."""

from pathlib import Path

from quorum.benchmark import _contributions, _rows
from quorum.benchmark.run_tables import TASK_ESTIMATES
from quorum.benchmark.task import results
from quorum.benchmark.task._estimate import estimating, replaying
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.studies.score import _plan
from quorum.studies.score import _training_inputs as inputs

logbook.start(snakemake.log[0])
files, score = inputs.add_corpus(dict(snakemake.input.items()), snakemake.config), snakemake.params.score
task = _plan.unpack(score["task"])
owner = replaying.Owner(
    task,
    inputs.load_model(files, score["precision"], snakemake.threads),
    Path(files["model"]).parent,
    score["precision"],
    lambda: (inputs.read_passages(task, files), inputs.read_competing(task, files)),
    Path(),
)
campaign = inputs.read_contributions(files)
estimation = estimating.estimate(
    owner, campaign, score["seeds"], score["tokens"], snakemake.params.by_contributor, logbook.note
)
described = results.describe_campaign(score["name"], list(map(_rows.dump, _contributions.list_rows(campaign))), {})
labels = {"campaign": score["name"], "campaign_sha256": described["sha256"], "task": f"{task.name}@{task.identity}"}
tables.publish(estimation.table.assign(**labels), snakemake.output.parquet, TASK_ESTIMATES)
for warning in estimation.warnings:
    logbook.warn(warning)
