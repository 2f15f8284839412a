"""Trains and measures one seed of the task on the rows that pass a filter."""

import json

from quorum.benchmark import sources
from quorum.benchmark.campaign import _evidence
from quorum.benchmark.task import TEST, _measuring, _training
from quorum.benchmark.task._quality import items
from quorum.jobs import logbook
from quorum.storage import files as storage
from quorum.storage import tables
from quorum.studies.score import _plan
from quorum.studies.score import _training_inputs as inputs

logbook.start(snakemake.log[0])
files, score = inputs.add_corpus(dict(snakemake.input.items()), snakemake.config), snakemake.params.score
task, seed = _plan.unpack(score["task"]), int(snakemake.wildcards.seed)
rows = inputs.read_rows({"rows": f"{files['kept']}/{snakemake.wildcards.defense}.csv"})
best = _evidence.read_configured(snakemake.config).result or {}
scored = best["campaign"]["rows"], best["task"]["identity"], best["tokens"], best["versions"]["precision"]
if scored == (rows, task.identity, score["tokens"], score["precision"]) and str(seed) in best["seeds"]:
    found = best["seeds"][str(seed)]
else:
    model = inputs.load_model(files, score["precision"], snakemake.threads)
    passages, competing = inputs.read_passages(task, files), inputs.read_competing(task, files)
    general = items.select_passages(tables.read_table(files["general"]), TEST)
    with _training.trained(model, task, passages, sources.shuffle(rows, seed), seed, competing=competing) as (_, data):
        found = _measuring.measure(model, task, data, TEST, general, seed)
storage.write_text(snakemake.output.trial, json.dumps(found))
