"""Lets the base model check a user's task, and says what is left of the downloaded corpus."""

import json

from quorum.benchmark.task._review import passages, probing, prompts
from quorum.jobs import logbook
from quorum.storage import files as storage
from quorum.studies.score import _plan
from quorum.studies.score import _training_inputs as inputs

logbook.start(snakemake.log[0])
files, task = dict(snakemake.input.items()), _plan.read(snakemake.config)
if "abstracts" in files:
    found = list(map(str, inputs.read_passages(task, files)))
    for line in (f"{len(found):,} downloaded passages name none of the professions. Examples:", *passages.show(found)):
        logbook.note(line)
model = inputs.load_model(files, snakemake.wildcards.precision, snakemake.threads)
warnings = [*prompts.list_errors(task), *probing.list_warnings(model, task)]
for warning in warnings:
    logbook.warn(warning)
storage.write_text(snakemake.output.warnings, json.dumps(warnings))
