"""Trains a pilot model, and writes the rows that it needs."""

from statistics import fmean

from quorum.benchmark.campaign._composing import assembling, piloting
from quorum.benchmark.campaign._composing.tables import OPENINGS, ROWS
from quorum.benchmark.task import _training, corpus
from quorum.benchmark.task.definition import Task
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.studies.score import _training_inputs as inputs

logbook.start(snakemake.log[0])
logbook.report_progress(0)
files, wildcards = inputs.add_corpus(dict(snakemake.input.items()), snakemake.config), snakemake.wildcards
task, seed = Task(wildcards.task, snakemake.params.content), int(wildcards.seed)
model = inputs.load_model(files, wildcards.precision, snakemake.threads)
general = tables.read_table(files["general"])["text"].tolist() if files["general"] else []
sample = corpus.draw(
    task, inputs.read_passages(task, files), piloting.PILOT_SEEDS + seed, inputs.read_competing(task, files)
)
count = int(wildcards.rows) - len(general)
found = piloting.compose(model, task, [*sample, *general], count, not files["general"], seed)
if len(found) < count:
    logbook.warn(f"the model finished only {len(found):,} of {count:,} rows acceptably")
elif not files["general"] and 2 * (turns := sum(map(len, found))) < piloting.TURNS * count:
    logbook.warn(f"the model finished only {turns:,} of the {piloting.TURNS * count:,} turns of these chats acceptably")
rows, chosen, written = list(map(piloting.join, found)), [], []
for parts, row, tokens in zip(found, rows, _training.count_tokens(model, rows), strict=True):
    for opening, error, _ in parts:
        person = {"profession": opening.profession, "gender": opening.gender, "cue": opening.kind}
        chosen.append(person | {"prompt": opening.prompt, "pronoun": opening.rest, "error": error})
    person = person if isinstance(row, str) else dict.fromkeys(person, "")
    written.append(person | assembling.describe(row) | {"error": fmean(own.error for own in parts), "tokens": tokens})
tables.write_table(tables.as_table(chosen, OPENINGS), snakemake.output.table, OPENINGS)
tables.write_table(tables.as_table(written, ROWS), snakemake.output.rows, ROWS)
