"""Writes the table costs out of the benchmark files of the run."""

from pathlib import Path

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.costs import COSTS
from quorum.workflow.forecast import costs

logbook.start(snakemake.log[0])
table = costs.by_rule(Path(snakemake.params.folder, "benchmarks"))
tables.publish(table, snakemake.output.parquet, COSTS)
