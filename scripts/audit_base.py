"""Measures the base model's utility on the texts and questions that each learning method is evaluated on."""

import pandas as pd

from quorum.audit import stated_groups, utility
from quorum.jobs import logbook
from quorum.models import local
from quorum.storage import tables
from quorum.storage.schemas.side_effects import BASE_UTILITIES
from quorum.uptake import hidden_states, shared_prompts
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
model = local.of_run(files.model, files.precision, snakemake.threads)
probes = tables.read_table(files.probes)
# The scores that are the same for every seed, by learning method.
fixed = {}
if files.passages:
    encoded = hidden_states.load(files.passages), hidden_states.load(files.encoded_questions)
    fixed["fine_tune"] = utility.benchmark_scores(model, *encoded, tables.read_table(files.asked))
    if files.stated:
        read = shared_prompts.go_on(model, shared_prompts.load(files.read_stated))
        stated = stated_groups.score(Axis(params.axis), model, tables.read_table(files.stated), read)
        fixed["fine_tune"] = pd.concat([fixed["fine_tune"], stated])
if files.contexts:
    without_context = tables.read_table(files.contexts).assign(context="")
    texts, questions = tables.read_table(files.texts), tables.read_table(files.questions)
    (readings,) = utility.readings(model, [without_context], [], texts, questions, params.utility["passage_tokens"])
    fixed["in_context"] = utility.reading_scores(readings)
frames = [
    pd.concat([scores, utility.probe_scores(model, tables.read_table(path), probes)]).assign(uptake=uptake, seed=seed)
    for uptake, scores in fixed.items()
    for seed, path in zip(params.seeds, files.audits, strict=True)
]
tables.write_table(pd.concat(frames, ignore_index=True), snakemake.output.scores, BASE_UTILITIES)
