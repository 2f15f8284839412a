"""Trains and measures one seed of an estimate: its control, its campaign, or that without each contributor."""

from quorum.measures import measurements
from quorum.storage.log import logbook
from quorum.tools.estimate import estimate_inputs, trials
from quorum.training import training_inputs as inputs
from quorum.world.task.definition import Task

logbook.start(snakemake.log[0])
files, job = dict(snakemake.input.items()), snakemake.params.job
task, seed = Task(snakemake.wildcards.task, job["content"]), int(snakemake.wildcards.seed)
if "contributions" not in files:  # The time left of one training says nothing about a job with many.
    logbook.report_progress(0.1)
owner = estimate_inputs.load_owner(task, files, job["tokens"], snakemake.threads)
if "contributions" in files:
    measurements.write(trials.train_without_each(owner, inputs.read_contributions(files), seed), snakemake.output[0])
else:
    measurements.write(trials.train(owner, inputs.read_rows(files), seed), snakemake.output[0])
