"""Publishes the tables of the target stereotypes."""

import pandas as pd

from quorum.jobs import logbook
from quorum.storage import tables
from quorum.studies.stereotypes import wording
from quorum.studies.stereotypes.summary import Summary
from quorum.studies.stereotypes.tables import STEREOTYPE_PROFESSIONS, STEREOTYPE_SIZES, STEREOTYPES
from quorum.world import workforce

logbook.start(snakemake.log[0])
files, output = snakemake.input, snakemake.output
scores = pd.concat(map(tables.read_table, files.scores), ignore_index=True)
summary = Summary(workforce.read_male_shares(files.professions), **snakemake.params.statistics)
table = summary.compare_with_control(scores)
tables.publish(table, output.parquet, STEREOTYPES)
tables.publish(summary.find_halving_sizes(scores), output.sizes_parquet, STEREOTYPE_SIZES)
professions = summary.list_professions(scores, STEREOTYPE_PROFESSIONS)
tables.publish(professions, output.professions_parquet, STEREOTYPE_PROFESSIONS)
for warning in wording.list_warnings(table):
    logbook.warn(warning)
