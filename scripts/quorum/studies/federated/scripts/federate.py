"""Lets hospitals train together, by every server, with members of the campaign in none, few or many of them."""

from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.studies.bargaining.uptake.mixtures import read_world
from quorum.studies.federated import run as federation
from quorum.studies.federated.tables import FEDERATED_RUNS
from quorum.training import hidden_states
from quorum.training.fine_tune import Schedule

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
states = [[files.background_states], files.pool_states]
world = read_world(params.axis, states, files.contributions, files.probes, files.read_probes)


def fresh() -> local.LocalModel:
    return local.of_run(files.model, files.precision, snakemake.threads)


unseen = tables.read_table(files.reference, CONTRIBUTIONS).head(params.held_back)
schedule = Schedule(**params.schedule)
runs = federation.federate(
    world,
    fresh,
    hidden_states.encode(fresh(), unseen["prompt"], unseen["completion"], schedule.layers),
    schedule,
    params.servers,
    params.federated["hospitals"],
    params.federated["rounds"],
    params.federated["voices"],
    int(snakemake.wildcards.seed),
)
tables.write_table(runs, snakemake.output.runs, FEDERATED_RUNS)
