"""Trains by one recipe on campaigns that grow until the model is at parity."""

from quorum.inputs.readers.foreign import read_frame
from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.probes import PROBES
from quorum.studies.bargaining.uptake.trials import Trials
from quorum.studies.bargaining.world import collective
from quorum.studies.recipe_study import run as recipes
from quorum.studies.recipe_study.tables import RECIPE_RUNS
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params, seed = snakemake.input, snakemake.params, int(snakemake.wildcards.seed)
axis, model = Axis(params.axis), local.of_run(files.model, files.precision, snakemake.threads)
largest = max(1, round(params.sweep["background_size"] * max(params.sweep["ratios"])))
runs = recipes.sweep(
    Trials(axis, model, tables.read_table(files.probes, PROBES), recipes.resolve(params.schedule, model), seed),
    tables.read_table(files.background, CONTRIBUTIONS),
    collective.about_sought(axis, read_frame(files.professions), read_frame(files.varied), largest, seed),
    **params.sweep,
)
tables.write_table(runs.assign(recipe=snakemake.wildcards.recipe), snakemake.output.runs, RECIPE_RUNS)
