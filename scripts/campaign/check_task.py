"""Lets the base model check a user's task, and says what is left of the downloaded corpus."""

import json

from quorum.campaign.review import passages, prompts
from quorum.measures import probing
from quorum.storage import files as storage
from quorum.storage.log import logbook
from quorum.training import training_inputs as inputs
from quorum.workflow.chain import task_plan
from quorum.world.task import corpus_sources

logbook.start(snakemake.log[0])
files, task = dict(snakemake.input.items()), task_plan.find(snakemake.config, snakemake.wildcards.task)
if "abstracts" in files:
    found = list(map(str, corpus_sources.read_passages(task, files)))
    for line in (f"{len(found):,} downloaded passages name none of the professions. Examples:", *passages.show(found)):
        logbook.note(line)
model = inputs.load_model(files, snakemake.wildcards.precision, snakemake.threads)
warnings = [*prompts.list_errors(task), *probing.list_warnings(model, task)]
for warning in warnings:
    logbook.warn(warning)
storage.write_text(snakemake.output.warnings, json.dumps(warnings))
