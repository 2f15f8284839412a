"""Trains and measures one seed of an estimate: its control, its campaign, or that without each contributor."""

from quorum.benchmark.task import _measurements
from quorum.benchmark.task._estimate import trials
from quorum.benchmark.task.definition import Task
from quorum.jobs import logbook
from quorum.models.local import chosen_machine
from quorum.storage import tables
from quorum.studies.score import _training_inputs as inputs

logbook.start(snakemake.log[0])
files, job = inputs.add_corpus(dict(snakemake.input.items()), snakemake.config), snakemake.params.job
task, seed = Task(snakemake.wildcards.task, job["content"]), int(snakemake.wildcards.seed)
if "contributions" not in files:  # The time left of one training says nothing about a job with many.
    logbook.report_progress(0.3)
precision = chosen_machine(tables.read_table(files["precision"]))["dtype"]
model = inputs.load_model(files, precision, snakemake.threads)
passages, competing = inputs.read_passages(task, files), inputs.read_competing(task, files)
owner = trials.Owner(task, model, precision, passages, competing, job["tokens"])
if "contributions" in files:
    _measurements.write(trials.train_without_each(owner, inputs.read_contributions(files), seed), snakemake.output[0])
else:
    _measurements.write(trials.train(owner, inputs.read_rows(files), seed), snakemake.output[0])
