"""Joins the pilot's rows and the general ones."""

from quorum.benchmark.campaign._composing import assembling
from quorum.benchmark.campaign._composing.tables import CAMPAIGN
from quorum.jobs import logbook
from quorum.storage import tables

logbook.start(snakemake.log[0])
files = snakemake.input
general = tables.read_table(files.general)["text"].tolist() if files.general else []
campaign = assembling.assemble(tables.read_table(files.rows), general)
tables.write_table(campaign, snakemake.output.parquet, CAMPAIGN)
tables.write_csv(campaign, snakemake.output.table, CAMPAIGN)
