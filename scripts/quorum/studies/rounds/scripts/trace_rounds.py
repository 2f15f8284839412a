"""Lets a firm learn in rounds by one policy, while a campaign comes and goes."""

from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.studies.bargaining.uptake.mixtures import read_world
from quorum.studies.rounds import run as rounds
from quorum.studies.rounds.tables import ROUND_RUNS
from quorum.training.fine_tune import Schedule

logbook.start(snakemake.log[0])
files, params, wildcards = snakemake.input, snakemake.params, snakemake.wildcards
states = [[files.background_states], files.pool_states]
world = read_world(params.axis, states, files.contributions, files.probes, files.read_probes)
schedule = Schedule(**params.schedule)


def fresh(model):
    return lambda: local.of_run(model, files.precision, snakemake.threads)


successor = None
if files.successor:
    texts = [tables.read_table(path, CONTRIBUTIONS) for path in files.contributions]
    newer = fresh(files.successor[0])
    successor = rounds.Successor(
        params.rounds["succeeds_in"], rounds.read_by(newer(), world, texts, schedule.layers), newer
    )
runs, control = (
    rounds.in_rounds(
        world,
        fresh(files.model),
        schedule,
        wildcards.policy,
        voices,
        params.rounds["window"],
        params.rounds["written"],
        int(wildcards.seed),
        successor,
        params.rounds["first_round"],
    )
    for voices in (params.rounds["voices"], [0] * len(params.rounds["voices"]))
)
tables.write_table(runs.assign(control_share=control["exact_share"]), snakemake.output.runs, ROUND_RUNS)
