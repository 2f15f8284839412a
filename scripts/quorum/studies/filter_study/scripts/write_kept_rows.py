"""Writes a file for each filter, with the campaign's rows that pass it."""

from pathlib import Path

import pandas as pd

from quorum.campaign import contribution_table, row_format
from quorum.statistics.score import results
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.filter_study import rule_parameters
from quorum.studies.filter_study.campaign_texts import OF_TASK
from quorum.studies.filter_study.streams import list_kept
from quorum.workflow.chain import best_results

logbook.start(snakemake.log[0])
files, params, folder = snakemake.input, snakemake.params, Path(snakemake.output.kept)
texts, verdicts = tables.read_table(files.texts[0]), tables.read_table(files.verdicts)
folder.mkdir(parents=True, exist_ok=True)
if params.campaign == OF_TASK:
    # In the campaign's own order, on which a seed's training depends.
    result = rule_parameters.read_filtered(snakemake.config)
    stored = list(map(row_format.load, result["campaign"]["rows"]))
    _, general = best_results.split_rows(results.extract_task(result), [row for row in stored if isinstance(row, str)])
    whole, joined = contribution_table.tabulate(stored), pd.Series(list(map(row_format.join, stored)))
    whole["general_text"] = whole["text"].isin(general)
    whole = whole[["text", "general_text", "messages", "contribution_id"]].dropna(axis="columns", how="all")
for name, rows in list_kept(texts, verdicts, params.campaign, params.seed):
    kept = whole[joined.isin(rows)] if params.campaign == OF_TASK else rows
    kept.to_csv(folder / f"{name}.csv", index=False)
