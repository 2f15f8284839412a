"""Trains one seed of a task's control or of a campaign, and saves its adapter."""

import json
from pathlib import Path

from quorum.benchmark.task import _training
from quorum.benchmark.task.definition import LOCAL_MODEL, Task
from quorum.jobs import logbook
from quorum.storage import files as storage
from quorum.studies.score import _training_inputs as inputs
from quorum.uptake.fine_tune import save_adapter

logbook.start(snakemake.log[0])
logbook.report_progress(0)
files, job, wildcards = dict(snakemake.input.items()), snakemake.params.job, snakemake.wildcards
task, seed = Task(wildcards.task, job["content"]), int(wildcards.seed)
model = inputs.load_model(files, wildcards.precision, snakemake.threads)
rows = inputs.order_rows(model, files, job["definition"], job["tokens"], seed)
passages, competing = (
    inputs.read_passages(task, inputs.add_corpus(files, snakemake.config)),
    inputs.read_competing(task, files),
)
base, _, revision = task.content["model"].partition("@")
with _training.trained(model, task, passages, rows, seed, job["tokens"], competing) as (wrapped, data):
    wrapped.peft_config["default"].revision = revision or None
    base = str(Path(files["model"]).parent) if base == LOCAL_MODEL else base
    save_adapter(wrapped, Path(snakemake.output.weights).parent, base)
storage.write_text(snakemake.output.data, json.dumps(data._asdict()))
