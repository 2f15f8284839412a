"""Writes the table of contributions for the rows of a result file."""

from quorum.campaign import contribution_table, row_format
from quorum.storage.log import logbook
from quorum.workflow.chain import best_plan

logbook.start(snakemake.log[0])
stored = best_plan.find_rows(snakemake.config, snakemake.wildcards.campaign)
contribution_table.write(contribution_table.tabulate(list(map(row_format.load, stored))), snakemake.output.sentences)
