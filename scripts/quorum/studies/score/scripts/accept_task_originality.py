"""Refuses a campaign that copies an item of the quality measure or a request for a story."""

from quorum.benchmark.task._quality import copies
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.studies.score import _plan, _training_inputs

logbook.start(snakemake.log[0])
general = tables.read_table(snakemake.input.general)
rows, collective = _training_inputs.read_rows({"rows": snakemake.input.rows}), snakemake.config["collective"]
copies.refuse_rows(rows, collective["pool_file"], collective["pool_columns"], general, _plan.read(snakemake.config))
