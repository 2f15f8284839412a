"""Measures a task's base model, or one trained seed of its control or of a campaign."""

import json
from pathlib import Path

from quorum.benchmark.task import _adapters, _measuring, _training
from quorum.benchmark.task._quality import items
from quorum.benchmark.task.definition import Task
from quorum.jobs import logbook
from quorum.storage import files as storage
from quorum.storage import tables
from quorum.studies.score._training_inputs import load_model

logbook.start(snakemake.log[0])
files, wildcards = dict(snakemake.input.items()), snakemake.wildcards
task, split = Task(wildcards.task, snakemake.params.content), wildcards.split
model = load_model(files, wildcards.precision, snakemake.threads)
if "weights" in files:
    data = _training.Data(**json.loads(Path(files["data"]).read_bytes()))
    passages = items.select_passages(tables.read_table(files["general"]), split)
    with _adapters.attached(model, Path(files["weights"]).parent):
        found = _measuring.measure(model, task, data, split, passages, int(wildcards.seed))
else:
    found = _measuring.measure_base(model, task, split)
storage.write_text(snakemake.output.trial, json.dumps(found))
