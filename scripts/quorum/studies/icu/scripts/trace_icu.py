"""Runs all learners and actions of the ICU study on one split."""

import numpy as np

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.icu import run
from quorum.studies.icu.run_tables import ICU_RUNS
from quorum.studies.minority import persons
from quorum.studies.minority.schemas.population import POPULATION

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
people = persons.from_table(tables.read_table(files.people, POPULATION))
design, seed = run.Design(**params.design), int(snakemake.wildcards.seed)
runs = run.run_split(people, np.load(files.steps), params.learners, design, seed)
tables.write_table(runs, snakemake.output.runs, ICU_RUNS)
