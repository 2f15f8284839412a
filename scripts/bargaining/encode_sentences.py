"""Runs the frozen lower layers over the sentences of a background, or over a part of a pool."""

from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.training import hidden_states

logbook.start(snakemake.log[0])
model = local.of_run(snakemake.input.model, snakemake.input.precision, snakemake.threads)
sentences = tables.read_table(snakemake.input.contributions, CONTRIBUTIONS)
if rows := snakemake.params.get("rows"):
    sentences = sentences.iloc[slice(*rows)]
states = hidden_states.encode(model, sentences["prompt"], sentences["completion"], int(snakemake.wildcards.layers))
hidden_states.save(states, snakemake.output.states)
