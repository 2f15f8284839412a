"""Trains on a campaign and its rivals together, in every pair of sizes."""

from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.bargaining.uptake.mixtures import read_world
from quorum.studies.rivals.run import beside_rivals
from quorum.studies.rivals.tables import RIVAL_RUNS
from quorum.training.fine_tune import Schedule

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
states = [[files.background_states], files.pool_states]
world = read_world(params.axis, states, files.contributions, files.probes, files.read_probes)
runs = beside_rivals(
    world,
    lambda: local.of_run(files.model, files.precision, snakemake.threads),
    Schedule(**params.schedule),
    params.meetings,
    int(snakemake.wildcards.seed),
)
tables.write_table(runs, snakemake.output.runs, RIVAL_RUNS)
