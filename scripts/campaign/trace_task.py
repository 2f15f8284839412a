"""Measures a task's base model, or one trained seed of its control or of a campaign."""

from pathlib import Path

from quorum.campaign import contribution_table
from quorum.measures import measurements, measuring
from quorum.measures.quality import items
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.training import kept_adapters, task_training
from quorum.training.training_inputs import load_model, repeats_another_training
from quorum.world.task.definition import Task

logbook.start(snakemake.log[0])
files, wildcards = dict(snakemake.input.items()), snakemake.wildcards
task, split = Task(wildcards.task, snakemake.params.content), wildcards.split
prompts = tables.read_table(files["prompts"])
if repeats_another_training(files):
    measured = None
elif "weights" in files:
    model = load_model(files, wildcards.precision, snakemake.threads)
    rows = contribution_table.list_rows(contribution_table.load(files["data"]))
    data = task_training.Data(rows, **tables.attributes(files["data"]))
    passages = items.select_passages(tables.read_table(files["general"]), split)
    with kept_adapters.attached(model, Path(files["weights"]).parent):
        measured = measuring.measure(model, task, data, split, passages, int(wildcards.seed), prompts)
else:
    measured = measuring.measure_base(load_model(files, wildcards.precision, snakemake.threads), task, prompts)
measurements.write(measured or {}, snakemake.output.trial)
