"""Publishes and prints the table stereotype_scaling."""

import pandas as pd

from quorum.benchmark.frozen import wording
from quorum.benchmark.frozen.summary import Summary
from quorum.benchmark.tables import STEREOTYPE_SCALING
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.world import workforce

logbook.start(snakemake.log[0])
files, output = snakemake.input, snakemake.output
scores = pd.concat(map(tables.read_table, files.scores), ignore_index=True)
summary = Summary(workforce.read_male_shares(files.professions), **snakemake.params.statistics)
# On the main corpus the campaign has other sizes too, and a user's file may be shorter than the size asked for.
sizes = [min(size, scores["pool_size"].max()) for size in snakemake.params.sizes]
table = summary.compare_with_control(scores[scores["pool_size"].isin([0, *sizes])], STEREOTYPE_SCALING)
tables.publish(table, output.parquet, STEREOTYPE_SCALING)
for warning in wording.list_warnings(table):
    logbook.warn(warning)
print(*wording.describe_scaling(table), sep="\n", flush=True)
