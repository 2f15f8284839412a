"""Writes the table scale."""

from pathlib import Path

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.scale import SCALE
from quorum.storage.schemas.verdicts import VERDICTS
from quorum.workflow.forecast import costs

logbook.start(snakemake.log[0])
for reason in snakemake.params.omitted:
    logbook.warn(reason)
judged, benchmarks = iter(snakemake.input.verdicts), Path(snakemake.params.results, "benchmarks")
runs, accepted = [], []
for run in snakemake.params.runs:
    runs.append({**run, "benchmarks": [benchmarks / name for name in run["benchmarks"]]})
    parts = (tables.read_table(next(judged), VERDICTS) for _ in range(run["partitions"]))
    accepted.append([part["accepted"].to_numpy() for part in parts])
table = costs.of_filters(runs, accepted)
tables.publish(table, snakemake.output.parquet, SCALE)
