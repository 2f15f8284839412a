"""Trains on what the filters keep of one campaign and its corpus."""

import pandas as pd

from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.bargaining.uptake.trials import Trials
from quorum.studies.filter_study import run
from quorum.studies.filter_study.run_tables import FILTER_SHARES
from quorum.training import hidden_states
from quorum.training.fine_tune import Schedule
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params, wildcards = snakemake.input, snakemake.params, snakemake.wildcards
model, probes = local.of_run(files.model, files.precision, snakemake.threads), tables.read_table(files.probes)
trials = Trials(Axis(params.axis), model, probes, Schedule(**params.schedule), int(wildcards.seed))
verdicts = pd.concat(map(tables.read_table, files.verdicts), ignore_index=True)
shares = run.train(trials, hidden_states.load(files.states), verdicts, wildcards.style)
tables.write_table(shares[FILTER_SHARES.names], snakemake.output.shares, FILTER_SHARES)
