"""Lets the base model write general text."""

from quorum.campaign import assembling
from quorum.models import documents
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.compose import GENERAL
from quorum.tools.compose import writing
from quorum.training import training_inputs as inputs
from quorum.world.task.definition import Task

logbook.start(snakemake.log[0])
files, wildcards = dict(snakemake.input.items()), snakemake.wildcards
task, seed = Task(wildcards.task, snakemake.params.content), int(wildcards.seed)
model = inputs.load_model(files, wildcards.precision, snakemake.threads)
budget = assembling.choose_size(task.content, int(wildcards.rows)).general_tokens
attempts = max(budget // assembling.TOKENS_PER_REQUEST, assembling.FEWEST_REQUESTS)
texts = list(dict.fromkeys(writing.write_general(model, task, attempts, seed)))
rows = [
    {"text": text, "tokens": count} for text, count in zip(texts, documents.count_tokens(model, texts), strict=True)
]
table = tables.as_table(rows, GENERAL)
tables.write_table(table[table["tokens"].cumsum() <= budget], snakemake.output.table, GENERAL)
