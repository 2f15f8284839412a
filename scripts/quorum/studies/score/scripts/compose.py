"""Fills the task's budget with the rows that were written."""

import pandas as pd

from quorum.benchmark.campaign._composing import assembling
from quorum.benchmark.campaign._composing.tables import CAMPAIGN
from quorum.jobs import logbook
from quorum.storage import tables

logbook.start(snakemake.log[0])
finished = pd.concat(map(tables.read_table, snakemake.input.rows), ignore_index=True)
campaign = assembling.assemble(finished, tables.read_table(snakemake.input.general), **snakemake.params.job)
tables.write_table(campaign, snakemake.output.parquet, CAMPAIGN)
tables.write_csv(campaign, snakemake.output.table, CAMPAIGN)
