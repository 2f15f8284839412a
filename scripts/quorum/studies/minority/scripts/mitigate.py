"""Runs the firm's mitigations, and its filters for labels, of one seed on one data set, with every learner."""

import pandas as pd

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.minority import filtering, members, persons, sweep
from quorum.studies.minority.learners import for_cells
from quorum.studies.minority.schemas.minority_baseline_runs import MINORITY_BASELINE_RUNS
from quorum.studies.minority.schemas.minority_filter_runs import MINORITY_FILTER_RUNS
from quorum.studies.minority.schemas.population import POPULATION

logbook.start(snakemake.log[0])
params, wildcards = snakemake.params, snakemake.wildcards
people = persons.from_table(tables.read_table(snakemake.input.people, POPULATION))
wanted, alpha = params.minority, params.minority["at_alpha"]
flips = [0, wanted["filtered_flips"]]
design = sweep.Design(wanted["methods"], [alpha], alpha, flips, wanted["audit_share"], wanted["neighbours"])
runs, filtered = [], []
for learner in for_cells(params.learners, people.features.size, wanted["tree_cells"]):
    study = members.seen_by(people, learner), wildcards.dataset, learner, int(wildcards.seed)
    settings = wanted["mitigations"], wanted["tolerated"], wanted["strictest_only"]
    runs.append(sweep.baselines(*study, wanted["audit_share"], *settings))
    if wanted["comparison_only"]:
        filtered.append(tables.as_table([], MINORITY_FILTER_RUNS))
    else:
        filtered.append(filtering.run(*study, design, params.defense["strengths"]))
tables.write_table(pd.concat(runs), snakemake.output.runs, MINORITY_BASELINE_RUNS)
tables.write_table(pd.concat(filtered), snakemake.output.filtered, MINORITY_FILTER_RUNS)
