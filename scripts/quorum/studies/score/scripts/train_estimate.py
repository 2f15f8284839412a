"""Trains and measures one seed of an estimate: its control, its campaign, or that without each contributor."""

from quorum.benchmark.task import _measurements
from quorum.benchmark.task._estimate import trials
from quorum.benchmark.task.definition import Task
from quorum.jobs import logbook
from quorum.studies.score import _estimate_inputs
from quorum.studies.score import _training_inputs as inputs

logbook.start(snakemake.log[0])
files, job = inputs.add_corpus(dict(snakemake.input.items()), snakemake.config), snakemake.params.job
task, seed = Task(snakemake.wildcards.task, job["content"]), int(snakemake.wildcards.seed)
if "contributions" not in files:  # The time left of one training says nothing about a job with many.
    logbook.report_progress(0.3)
owner = _estimate_inputs.load_owner(task, files, job["tokens"], snakemake.threads)
if "contributions" in files:
    _measurements.write(trials.train_without_each(owner, inputs.read_contributions(files), seed), snakemake.output[0])
else:
    _measurements.write(trials.train(owner, inputs.read_rows(files), seed), snakemake.output[0])
