"""Tabulates what each filter passes of a campaign and of the owner's corpus."""

from quorum.benchmark.tables import BEST_CAMPAIGN_PASS_RATES
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.studies.score import _pass_rates

logbook.start(snakemake.log[0])
table = _pass_rates.tabulate(tables.read_table(snakemake.input.verdicts))
tables.publish(table.assign(**snakemake.params.labels), snakemake.output.parquet, BEST_CAMPAIGN_PASS_RATES)
