"""Runs the signal experiment of all seeds and learners."""

import pandas as pd

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.minority import persons, signal
from quorum.studies.minority.schemas.minority_signal_runs import MINORITY_SIGNAL_RUNS
from quorum.studies.minority.schemas.population import POPULATION

logbook.start(snakemake.log[0])
params = snakemake.params
people = persons.from_table(tables.read_table(snakemake.input.people, POPULATION))
planted = params.signal["feature"], params.signal["others"], params.signal["alphas"]
runs = [
    signal.run(people, params.signal["dataset"], learner, seed, *planted, audit_share=params.minority["audit_share"])
    for learner, seeds in params.seeds.items()
    for seed in seeds
]
tables.write_table(pd.concat(runs), snakemake.output.runs, MINORITY_SIGNAL_RUNS)
