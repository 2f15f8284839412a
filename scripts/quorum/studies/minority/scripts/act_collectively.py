"""Runs the collective actions of one seed on one data set with every learner, and those of who cannot see the audit."""

import pandas as pd

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.minority import choices, members, persons, sweep
from quorum.studies.minority.learners import for_cells
from quorum.studies.minority.schemas.minority_runs import MINORITY_CHOICE_RUNS, MINORITY_RUNS
from quorum.studies.minority.schemas.population import POPULATION

logbook.start(snakemake.log[0])
wildcards, params = snakemake.wildcards, dict(snakemake.params.minority)
people = persons.from_table(tables.read_table(snakemake.input.people, POPULATION))
learners = for_cells(snakemake.params.learners, people.features.size, params.pop("tree_cells"))
if is_comparison := params.pop("comparison_only"):
    params["known_rows"] = None
runs, chosen = [], []
for learner in learners:
    study = members.seen_by(people, learner), wildcards.dataset, learner, int(wildcards.seed), sweep.Design(**params)
    runs.append(sweep.run(*study))
    chosen.append(tables.as_table([], MINORITY_CHOICE_RUNS) if is_comparison else choices.run(*study))
tables.write_table(pd.concat(runs), snakemake.output.runs, MINORITY_RUNS)
tables.write_table(pd.concat(chosen), snakemake.output.choices, MINORITY_CHOICE_RUNS)
