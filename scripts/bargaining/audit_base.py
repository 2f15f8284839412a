"""Measures the base model's utility on the texts and questions that each learning method is evaluated on."""

import pandas as pd

from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.side_effects import BASE_UTILITIES
from quorum.studies.bargaining.audit import utility

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
# The scores that are the same for every seed, by learning method.
fixed = {"fine_tune": tables.read_table(files.base_scores)} if files.base_scores else {}
if files.contexts:
    model = local.of_run(files.model, files.precision, snakemake.threads)
    without_context = tables.read_table(files.contexts).assign(context="")
    texts, questions = tables.read_table(files.texts), tables.read_table(files.questions)
    (readings,) = utility.readings(model, [without_context], [], texts, questions, params.utility["passage_tokens"])
    fixed["in_context"] = utility.reading_scores(readings)
frames = [
    pd.concat([scores, tables.read_table(path)]).assign(uptake=uptake, seed=seed)
    for uptake, scores in fixed.items()
    for seed, path in zip(params.seeds, files.probe_scores, strict=True)
]
tables.write_table(pd.concat(frames, ignore_index=True), snakemake.output.scores, BASE_UTILITIES)
