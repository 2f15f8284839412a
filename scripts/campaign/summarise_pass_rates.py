"""Tabulates what each filter passes of a campaign and of the owner's corpus."""

from quorum.report.score import pass_rates
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.chain_published import BEST_CAMPAIGN_PASS_RATES

logbook.start(snakemake.log[0])
table = pass_rates.tabulate(tables.read_table(snakemake.input.verdicts))
tables.publish(table.assign(**snakemake.params.labels), snakemake.output.parquet, BEST_CAMPAIGN_PASS_RATES)
