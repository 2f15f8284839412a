"""Publishes and prints the table filter_study or own_pipeline."""

from pathlib import Path

import pandas as pd

from quorum.jobs import logbook
from quorum.storage import tables
from quorum.studies.filter_study import summary, wording
from quorum.studies.filter_study.tables import FILTER_STUDY, OWN_PIPELINE

logbook.start(snakemake.log[0])
files, output, statistics = snakemake.input, snakemake.output, snakemake.params.statistics
verdicts, shares = (pd.concat(map(tables.read_table, own), ignore_index=True) for own in (files.verdicts, files.shares))
table = summary.summarise(verdicts, shares, statistics["confidence"])
tables.publish(table, output.parquet, OWN_PIPELINE if Path(output.table).stem == OWN_PIPELINE.name else FILTER_STUDY)
for warning in wording.list_warnings(table, statistics["parity_margin"]):
    logbook.warn(warning)
print(wording.describe(table, *snakemake.params.groups))
print(f"\nBrackets are {statistics['confidence']:.0%} confidence intervals. The table: {output.table}", flush=True)
