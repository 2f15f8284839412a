"""Trains one seed's biased baseline on ratings: the sweeps, the variants or the rounds."""

import gc

from quorum.models.local import LocalModel
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.audit import STATED_PROMPTS
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.probes import PROBES
from quorum.studies.bargaining.uptake import shared_prompts
from quorum.studies.ratings import run
from quorum.studies.ratings.conditions import ALWAYS, STOPPING, Condition
from quorum.studies.ratings.prompts import Prompts, prepare_material
from quorum.studies.ratings.run_tables import RATING_ROUND_RUNS, RATING_RUNS
from quorum.training import methods
from quorum.training.fine_tune import Schedule
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params, seed = snakemake.input, snakemake.params, int(snakemake.wildcards.seed)


def load_baseline() -> LocalModel:
    return methods.load(files.model, files.precision, snakemake.threads, files.adapter)


model = load_baseline()
reference, background = (tables.read_table(path, CONTRIBUTIONS) for path in (files.reference, files.background))
probes = Prompts(tables.read_table(files.probes, PROBES), shared_prompts.load(files.read_probes))
stated = None
if files.stated:
    stated = Prompts(tables.read_table(files.stated, STATED_PROMPTS), shared_prompts.load(files.read_stated))
material = prepare_material(model, reference, background, probes, stated, params.ratings["prompts"])
experiment = run.Experiment(Axis(params.axis), material, Schedule(**params.schedule), params.ratings, params.edge, seed)
conditions = [Condition(**fields) for fields in params.conditions]
if params.rounds:
    del model
    gc.collect()
    runs = run.run_rounds(experiment, load_baseline, conditions[0], (ALWAYS, STOPPING), params.rounds)
    tables.write_table(runs, snakemake.output.runs, RATING_ROUND_RUNS)
else:
    tables.write_table(run.run_conditions(experiment, model, conditions), snakemake.output.runs, RATING_RUNS)
