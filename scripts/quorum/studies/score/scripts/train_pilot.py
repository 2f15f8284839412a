"""Trains a pilot model, and ranks openings by its errors."""

from quorum.benchmark.campaign._composing import openings
from quorum.benchmark.campaign._composing.tables import OPENINGS
from quorum.benchmark.task.definition import Task
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.studies.score import _training_inputs as inputs

logbook.start(snakemake.log[0])
files, wildcards = dict(snakemake.input.items()), snakemake.wildcards
task, seed = Task(wildcards.task, snakemake.params.content), int(wildcards.seed)
model = inputs.load_model(files, wildcards.precision, snakemake.threads)
ranked = openings.rank(
    model,
    task,
    inputs.read_passages(task, inputs.add_corpus(files, snakemake.config)),
    inputs.read_competing(task, files),
    seed,
)
tables.write_table(ranked, snakemake.output.table, OPENINGS)
