"""Writes the prompts that state a person's group, and runs the frozen lower layers over them."""

from quorum.audit import stated_groups
from quorum.jobs import logbook
from quorum.models import local
from quorum.storage import tables
from quorum.storage.foreign import read_frame
from quorum.storage.schemas.audit import STATED_PROMPTS
from quorum.uptake import hidden_states, shared_prompts

logbook.start(snakemake.log[0])
files = snakemake.input
prompts = stated_groups.build_prompts(read_frame(files.wordings), read_frame(files.professions), files.wordings)
model = local.of_run(files.model, files.precision, snakemake.threads)
states = shared_prompts.read(model, prompts["prompt"].tolist(), int(snakemake.wildcards.layers))
hidden_states.save(states, snakemake.output.states)
tables.write_table(prompts, snakemake.output.prompts, STATED_PROMPTS)
