"""Publishes and prints a user's campaign beside the published rows."""

import pandas as pd

from quorum.benchmark import published, scoring
from quorum.benchmark.summary import Summary
from quorum.benchmark.tables import CAMPAIGN_SCORE
from quorum.jobs import logbook
from quorum.jobs.wrapping import wrap
from quorum.models.local import chosen_machine
from quorum.storage import tables
from quorum.storage.plain import escaped
from quorum.world import workforce

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
benchmark = published.find_nearest(params.protocol)
table = scoring.compare(
    Summary(workforce.read_male_shares(files.professions), **params.statistics),
    pd.concat(map(tables.read_table, files.scores), ignore_index=True),
    tables.read_table(files.published),
    (params.name, benchmark.name),
    is_comparable=not benchmark.list_differences(params.protocol),
)
tables.publish(table, snakemake.output.parquet, CAMPAIGN_SCORE)
accepted, machine = len(tables.read_table(files.sentences)), chosen_machine(tables.read_table(files.precision))
paragraphs = scoring.describe(table, benchmark, params.protocol, accepted, machine["dtype"])
print(*map(escaped, scoring.format_rows(table)), sep="\n")
print(*(f"\n{wrap(escaped(text), 100)}" for text in paragraphs), sep="\n")
print(f"All metrics, with intervals: {snakemake.output.table}", flush=True)
