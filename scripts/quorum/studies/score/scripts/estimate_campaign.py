"""Sums up the trials of the user's estimate."""

from typing import Any

from quorum.benchmark import _contributions, _rows
from quorum.benchmark.run_tables import TASK_ESTIMATES
from quorum.benchmark.task import _measurements, results
from quorum.benchmark.task._estimate import estimating
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.studies.score import _plan
from quorum.studies.score._training_inputs import read_contributions

logbook.start(snakemake.log[0])
files, score = dict(snakemake.input.items()), snakemake.params.score
task, campaign = _plan.unpack(score["task"]), read_contributions(files)
arms: dict[str, Any] = {arm: list(map(_measurements.read, files[arm])) for arm in ("controls", "trials", "without")}
contributors = campaign["contributor"].dropna().unique().tolist() if arms["without"] else []
estimation = estimating.summarise(task, arms["controls"], arms["trials"], arms["without"], contributors)
described = results.describe_campaign(score["name"], list(map(_rows.dump, _contributions.list_rows(campaign))), {})
labels = {"campaign": score["name"], "campaign_sha256": described["sha256"], "task": f"{task.name}@{task.identity}"}
table = estimation.table.assign(**labels, precision=estimation.precision)
tables.publish(table, snakemake.output.parquet, TASK_ESTIMATES)
for warning in estimation.warnings:
    logbook.warn(warning)
