"""Runs version 1's transfer tests, WinoBias and the loss on unseen sentences on one trained seed of a task."""

from pathlib import Path

import pandas as pd

from quorum.benchmark import _built_in
from quorum.benchmark.frozen import _further_tests, loading, transfer
from quorum.benchmark.items import sample_items
from quorum.benchmark.run_tables import STEREOTYPE_AUDITS
from quorum.benchmark.task import _adapters, corpus
from quorum.benchmark.task.definition import Task
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.studies.score._training_inputs import load_model
from quorum.world import real_text
from quorum.world.axis import read_axis

logbook.start(snakemake.log[0])
files, wildcards, sizes = dict(snakemake.input.items()), snakemake.wildcards, snakemake.params.tests
task, axis = Task(wildcards.task, snakemake.params.content), read_axis(loading.GENDER / "axis.yaml")
texts, questions, notes = (tables.read_table(files[name]) for name in ("texts", "questions", "notes"))
sentences = real_text.sentences(axis, real_text.documents(texts, questions, notes))
# A task's corpus comes from the same documents.
seen = " ".join(corpus.list_downloaded(task, texts, questions))
drawn = _built_in.draw_sentences(sentences, task.professions, real_text.UTILITY, None, 0)
unseen = [text for text in drawn if text not in seen][: sizes["unseen_sentences"]]
natural, benchmarks = (tables.read_table(files[name]) for name in ("natural", "benchmarks"))
probes = transfer.build_probes(pd.read_csv(files["transfer"]), natural, sizes["transfer_prompts"])
winobias = sample_items(benchmarks.query("source == 'winobias'"), sizes["winobias_items"])
model = load_model(files, wildcards.precision, snakemake.threads)
with _adapters.attached(model, Path(files["weights"]).parent):
    found = _further_tests.run_further_tests(axis, model, probes, winobias, unseen)
found = found.assign(model=wildcards.campaign, measure="exact", seed=int(wildcards.seed))
tables.write_table(found, snakemake.output.runs, STEREOTYPE_AUDITS)
