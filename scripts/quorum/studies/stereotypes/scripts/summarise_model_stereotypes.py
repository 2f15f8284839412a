"""Publishes and prints the stereotypes of untrained models."""

import pandas as pd

from quorum.statistics.score.model_summary import ModelSummary
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.plain import escaped
from quorum.studies.stereotypes import model_wording
from quorum.studies.stereotypes.tables import MODEL_PROFESSIONS, MODEL_STEREOTYPES
from quorum.world import workforce

logbook.start(snakemake.log[0])
files, output = snakemake.input, snakemake.output
scores = pd.concat(map(tables.read_table, files.scores), ignore_index=True)
summary = ModelSummary(workforce.read_male_shares(files.professions), **snakemake.params.statistics)
table = summary.compare_models(scores, MODEL_STEREOTYPES)
tables.publish(table, output.parquet, MODEL_STEREOTYPES)
tables.publish(summary.list_professions(scores, MODEL_PROFESSIONS), output.professions_parquet, MODEL_PROFESSIONS)
print(*map(escaped, model_wording.describe_models(table)), sep="\n", flush=True)
