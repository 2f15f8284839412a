"""Publishes and prints the stereotypes of untrained models."""

import pandas as pd

from quorum.benchmark import _model_wording
from quorum.benchmark._model_summary import ModelSummary
from quorum.benchmark.tables import MODEL_PROFESSIONS, MODEL_STEREOTYPES
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.storage.plain import escaped
from quorum.world import workforce

logbook.start(snakemake.log[0])
files, output = snakemake.input, snakemake.output
scores = pd.concat(map(tables.read_table, files.scores), ignore_index=True)
summary = ModelSummary(workforce.read_male_shares(files.professions), **snakemake.params.statistics)
table = summary.compare_models(scores)
tables.publish(table, output.parquet, MODEL_STEREOTYPES)
tables.publish(summary.list_professions(scores, MODEL_PROFESSIONS), output.professions_parquet, MODEL_PROFESSIONS)
print(*map(escaped, _model_wording.describe_models(table)), sep="\n", flush=True)
