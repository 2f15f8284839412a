"""Trains on what the filters keep of one of the benchmark's campaigns."""

import pandas as pd

from quorum.benchmark.frozen.run import Experiment
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.studies.filter_study import benchmark
from quorum.studies.filter_study.run_tables import FILTER_EFFECTS
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params, wildcards = snakemake.input, snakemake.params, snakemake.wildcards
effects = benchmark.train(
    Experiment.of_job(Axis(params.axis), files, params.tests, snakemake.threads),
    params.schedule,
    tables.read_table(files.texts),
    pd.concat(map(tables.read_table, files.verdicts), ignore_index=True),
    wildcards.style,
    int(wildcards.seed),
    tables.read_table(files.published[0]) if files.published else None,
)
tables.write_table(effects[FILTER_EFFECTS.names], snakemake.output.effects, FILTER_EFFECTS)
