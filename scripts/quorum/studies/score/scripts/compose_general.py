"""Lets the base model write general text."""

from quorum.benchmark.campaign._composing import assembling, writing
from quorum.benchmark.campaign._composing.tables import GENERAL
from quorum.benchmark.task.definition import Task
from quorum.jobs import logbook
from quorum.models import documents
from quorum.storage import tables
from quorum.studies.score import _training_inputs as inputs

logbook.start(snakemake.log[0])
files, wildcards = dict(snakemake.input.items()), snakemake.wildcards
task, seed = Task(wildcards.task, snakemake.params.content), int(wildcards.seed)
model = inputs.load_model(files, wildcards.precision, snakemake.threads)
texts = writing.write_general(model, task, assembling.count_general(task.content["budget"]), seed)
rows = [
    {"text": text, "tokens": count} for text, count in zip(texts, documents.count_tokens(model, texts), strict=True)
]
tables.write_table(tables.as_table(rows, GENERAL), snakemake.output.table, GENERAL)
