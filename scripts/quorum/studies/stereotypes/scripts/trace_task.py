"""Evaluates a task's base model, or trains and evaluates one seed of its control or of a campaign."""

import json
from pathlib import Path

from quorum.benchmark.run_tables import BASE
from quorum.benchmark.task import results, trial
from quorum.benchmark.task.definition import Task
from quorum.jobs import logbook
from quorum.models import local
from quorum.storage import files as storage
from quorum.storage import tables
from quorum.studies.stereotypes import task_jobs

EVALUATION_SHARE = 0.12
"""The time of the evaluation, relative to that of the training before it."""

logbook.start(snakemake.log[0])
files, job, wildcards = dict(snakemake.input.items()), snakemake.params.job, snakemake.wildcards
task, seed = Task(wildcards.task, job["content"]), int(wildcards.seed)
device = local.chosen_machine(tables.read_table(files["precision"]))["device"]
model = local.load(Path(files["model"]).parent, wildcards.precision, threads=snakemake.threads, device=device)
if wildcards.campaign == BASE:
    found = trial.Trial(
        [], 0, 0, trial.measure_male_shares(model, task.build_prompts(wildcards.split)["prompt"].tolist())
    )
else:
    logbook.report_progress(EVALUATION_SHARE)
    rows = task_jobs.order_rows(model, files, job["definition"], job["tokens"], seed)
    passages, competing = task_jobs.read_passages(task, files), task_jobs.read_competing(task, files)
    found = trial.run(model, task, passages, rows, seed, wildcards.split, job["tokens"], competing)
storage.write_text(snakemake.output.trial, json.dumps(results.describe_seed(task, *found)))
