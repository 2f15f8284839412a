"""Refuses a campaign that copies an item of the quality measure or a request for a story."""

from quorum.benchmark.task._quality import copies
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.studies.score import _plan

logbook.start(snakemake.log[0])
general = tables.read_table(snakemake.input.general)
copies.refuse(snakemake.input.submission, snakemake.params.columns, general, _plan.read(snakemake.config))
