"""Publishes and prints the table benchmark_filters, filter_study or own_pipeline."""

from pathlib import Path

import pandas as pd

from quorum.report.score import text
from quorum.statistics.score import result_files, results
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.log.wrapping import wrap
from quorum.studies.filter_study import score_files, summary, wording
from quorum.studies.filter_study.tables import BENCHMARK_FILTERS, FILTER_STUDY, OWN_PIPELINE

logbook.start(snakemake.log[0])
files, output, statistics = snakemake.input, snakemake.output, snakemake.params.statistics
verdicts, shares, counts = (
    pd.concat(map(tables.read_table, own), ignore_index=True) if own else None
    for own in (files.verdicts, files.shares, files.counts)
)
effects = {} if shares is None else summary.measure_shares(shares)
declared = {each.name: each for each in (BENCHMARK_FILTERS, FILTER_STUDY, OWN_PIPELINE)}[Path(output.table).stem]
scores = {Path(path).stem: result_files.read(Path(path)) for path in files.scores}
table = score_files.add(summary.tabulate(verdicts, counts, effects, statistics["confidence"]), scores)
table = tables.as_table(table, declared)
tables.publish(table, output.parquet, declared)
for warning in wording.list_warnings(table, statistics["parity_margin"]):
    logbook.warn(warning)
print(wording.describe(table, *snakemake.params.groups))
print(f"\nBrackets are {statistics['confidence']:.0%} confidence intervals. The table: {output.table}", flush=True)
for result in scores.values():
    print(f"\n{wrap(text.state_answer(result, results.judge(result)), 100)}", flush=True)
for folder in [] if scores else files.kept:
    name = "own" if declared is OWN_PIPELINE else "FILTER"
    print(f"For the bias and the harm behind a filter: quorum score {folder}/{name}.csv", flush=True)
