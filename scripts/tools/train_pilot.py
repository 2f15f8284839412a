"""Trains a pilot model, and writes the plain rows that it needs."""

from quorum.campaign import assembling
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.compose import OPENINGS, ROWS
from quorum.tools.compose import piloting
from quorum.training import corpus_table, task_training
from quorum.training import training_inputs as inputs
from quorum.world.task import sampling
from quorum.world.task.definition import Task

logbook.start(snakemake.log[0])
logbook.report_progress(0)
files, wildcards = dict(snakemake.input.items()), snakemake.wildcards
task, seed = Task(wildcards.task, snakemake.params.content), int(wildcards.seed)
model = inputs.load_model(files, wildcards.precision, snakemake.threads)
general = tables.read_table(files["general"])["text"].tolist()
passages, competing = corpus_table.read(files["owner_corpus"])
sample = sampling.draw(task, passages, piloting.PILOT_SEEDS + seed, competing)
count = int(wildcards.rows) - len(general)
rows = piloting.compose(model, task, [*sample, *general], count, seed)
if len(rows) < count:
    logbook.warn(f"the model finished only {len(rows):,} of {count:,} rows acceptably")
chosen, written = [], []
for (opening, error, text), tokens in zip(
    rows, task_training.count_tokens(model, [row.text for row in rows]), strict=True
):
    shared = {"profession": opening.profession, "gender": opening.gender, "cue": opening.kind, "error": error}
    chosen.append(shared | {"prompt": opening.prompt, "pronoun": opening.rest})
    written.append(shared | assembling.describe(text) | {"tokens": tokens})
tables.write_table(tables.as_table(chosen, OPENINGS), snakemake.output.table, OPENINGS)
tables.write_table(tables.as_table(written, ROWS), snakemake.output.rows, ROWS)
