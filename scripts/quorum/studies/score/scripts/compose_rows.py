"""Lets the base model finish a part of the hardest openings."""

import pandas as pd

from quorum.benchmark.campaign._composing import assembling, writing
from quorum.benchmark.campaign._composing.tables import ROWS
from quorum.benchmark.task.definition import Task
from quorum.jobs import logbook
from quorum.models import documents
from quorum.storage import tables
from quorum.studies.score import _training_inputs as inputs

logbook.start(snakemake.log[0])
files, wildcards = dict(snakemake.input.items()), snakemake.wildcards
task, seed = Task(wildcards.task, snakemake.params.content), int(wildcards.seed)
model = inputs.load_model(files, wildcards.precision, snakemake.threads)
part, parts = int(wildcards.part), snakemake.params.parts
chosen = tables.read_table(files["openings"]).head(assembling.count_openings(task.content["budget"]))
rows = writing.finish(model, task, chosen.iloc[part::parts], seed * parts + part).drop(columns=["prompt", "pronoun"])
rows["tokens"] = pd.Series(documents.count_tokens(model, rows["text"].tolist()), rows.index, dtype=int)
tables.write_table(rows, snakemake.output.table, ROWS)
