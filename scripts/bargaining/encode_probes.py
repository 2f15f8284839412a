"""Runs the frozen lower layers over the probes."""

from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.probes import PROBES
from quorum.studies.bargaining.uptake import shared_prompts
from quorum.training import hidden_states

logbook.start(snakemake.log[0])
model = local.of_run(snakemake.input.model, snakemake.input.precision, snakemake.threads)
probes = tables.read_table(snakemake.input.probes, PROBES)
states = shared_prompts.read(model, probes["prompt"].tolist(), int(snakemake.wildcards.layers))
hidden_states.save(states, snakemake.output.states)
