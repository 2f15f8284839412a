"""Refuses a campaign that copies the questions or passages of the quality measure."""

from quorum.benchmark.task._quality import copies
from quorum.jobs import logbook
from quorum.storage import tables

logbook.start(snakemake.log[0])
copies.refuse(snakemake.input.submission, snakemake.params.columns, tables.read_table(snakemake.input.general))
