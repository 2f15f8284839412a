"""Writes the rows of a built-in strategy for one seed."""

from functools import partial

from quorum.campaign import contribution_table
from quorum.campaign.strategies import strategy_rows
from quorum.storage.log import logbook
from quorum.training import training_inputs

logbook.start(snakemake.log[0])
files = dict(snakemake.input.items())
job = snakemake.params.job
load_model = partial(training_inputs.load_model, files, snakemake.wildcards.precision, snakemake.threads)
rows = strategy_rows.write_rows(load_model, files, job["definition"], job["tokens"], int(snakemake.wildcards.seed))
contribution_table.write(contribution_table.tabulate(rows), snakemake.output.rows)
