"""Trains one seed of a task's control or of a campaign, and saves its adapter."""

from pathlib import Path

from quorum.campaign import contribution_table
from quorum.storage import files as storage
from quorum.storage.log import logbook
from quorum.training import corpus_table, task_training
from quorum.training import training_inputs as inputs
from quorum.training.fine_tune import save_adapter
from quorum.world.task.definition import LOCAL_MODEL, Task

logbook.start(snakemake.log[0])
logbook.report_progress(0)
files, job, wildcards = dict(snakemake.input.items()), snakemake.params.job, snakemake.wildcards
task, seed, output = Task(wildcards.task, job["content"]), int(wildcards.seed), snakemake.output
if inputs.repeats_another_training(files):
    for path in output:
        storage.write_text(path, "")
else:
    model = inputs.load_model(files, wildcards.precision, snakemake.threads)
    rows = inputs.order_rows(files, seed)
    passages, competing = corpus_table.read(files["owner_corpus"])
    base, _, revision = task.content["model"].partition("@")
    with task_training.trained(model, task, passages, rows, seed, job["tokens"], competing) as (wrapped, data):
        base = str(Path(files["model"]).parent) if base == LOCAL_MODEL else base
        save_adapter(wrapped, Path(output.weights).parent, base, revision)
    trained = contribution_table.tabulate(data.rows)
    trained.attrs = {"tokens": data.tokens, "corpus_tokens": data.corpus_tokens}
    contribution_table.write(trained, output.data)
