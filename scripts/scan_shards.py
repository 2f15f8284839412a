"""Scans the shards of one job of `quorum scan`."""

from pathlib import Path

from quorum.jobs import logbook
from quorum.scan import parts

logbook.start(snakemake.log[0])
parts.run_job(Path(snakemake.input.job), Path(snakemake.output.counts))
