"""Runs the collective actions of all seeds on people of a structural model, whose counterfactuals are known."""

import pandas as pd

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.minority import structural
from quorum.studies.minority.schemas.minority_structural_runs import MINORITY_STRUCTURAL_RUNS
from quorum.studies.minority.sweep import Design

logbook.start(snakemake.log[0])
params, world = dict(snakemake.params.minority), dict(snakemake.params.world)
seeds = params.pop("seeds")
isolations = world.pop("isolations")
runs = [structural.run(structural.World(**world), seed, Design(**params), isolations) for seed in seeds]
tables.write_table(pd.concat(runs, ignore_index=True), snakemake.output.runs, MINORITY_STRUCTURAL_RUNS)
