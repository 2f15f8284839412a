"""Scans the shards of one job of `quorum scan`."""

from pathlib import Path

from quorum.storage.log import logbook
from quorum.tools.scan import parts

logbook.start(snakemake.log[0])
parts.run_job(Path(snakemake.input.job), Path(snakemake.output.counts))
