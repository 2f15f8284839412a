"""Trains firms of several sizes on campaigns that grow."""

from quorum.inputs.readers.foreign import read_frame
from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.probes import PROBES
from quorum.studies.bargaining.uptake.trials import Trials
from quorum.studies.bargaining.world import collective
from quorum.studies.firm_study import run as firm_sizes
from quorum.studies.firm_study.run_tables import FIRM_RUNS
from quorum.training.fine_tune import Schedule
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params, seed = snakemake.input, snakemake.params, int(snakemake.wildcards.seed)
axis, model = Axis(params.axis), local.of_run(files.model, files.precision, snakemake.threads)
most = max(1, round(max(params.firms["sizes"]) * max(params.firms["ratios"])))
runs = firm_sizes.trace(
    Trials(axis, model, tables.read_table(files.probes, PROBES), Schedule(**params.schedule), seed),
    tables.read_table(files.background, CONTRIBUTIONS),
    collective.about_sought(axis, read_frame(files.professions), read_frame(files.varied), most, seed),
    **params.firms,
    with_baseline=True,
)
tables.write_table(runs.assign(model=params.name), snakemake.output.runs, FIRM_RUNS)
