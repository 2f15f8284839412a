"""Trains on the same streams in several ways, and measures the share after each."""

from quorum.campaign import contribution_stream
from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.probes import PROBES
from quorum.studies.depth_study import run as learning
from quorum.studies.depth_study.run_tables import LEARNING_TRACE
from quorum.training import fine_tune, hidden_states
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params, seed = snakemake.input, snakemake.params, int(snakemake.wildcards.seed)


def fresh() -> local.LocalModel:
    return local.of_run(files.model, files.precision, snakemake.threads)


background = tables.read_table(files.background, CONTRIBUTIONS)
states = hidden_states.load(files.background_states)
streams = {("none", 0): states}
for number, (style, path) in enumerate(zip(params.styles, files.pools, strict=True)):
    parts = len(files.pool_states) // len(files.pools)
    pool = tables.read_table(path, CONTRIBUTIONS)
    stream = contribution_stream.assemble_stream(background, pool, params.depth_study["size"], seed)
    rows = contribution_stream.positions(stream, [background, pool])
    streams[style, params.depth_study["size"]] = hidden_states.select(
        [states, *map(hidden_states.load, files.pool_states[number * parts : (number + 1) * parts])], rows
    )
unseen = tables.read_table(files.reference, CONTRIBUTIONS).head(params.held_back)
trace = learning.trace(
    Axis(params.axis),
    fresh,
    streams,
    hidden_states.encode(fresh(), unseen["prompt"], unseen["completion"], states.layers),
    tables.read_table(files.probes, PROBES),
    [fine_tune.Schedule(**schedule) for schedule in params.schedules],
    seed,
)
tables.write_table(trace, snakemake.output.trace, LEARNING_TRACE)
