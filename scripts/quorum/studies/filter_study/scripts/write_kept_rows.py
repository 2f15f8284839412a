"""Writes a file for each filter, with the campaign's rows that pass it."""

from pathlib import Path

import pandas as pd

from quorum.benchmark.campaign import _evidence
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.studies.filter_study._campaigns import OF_TASK
from quorum.studies.filter_study.corpus import list_kept

logbook.start(snakemake.log[0])
files, params, folder = snakemake.input, snakemake.params, Path(snakemake.output.kept)
texts, verdicts = tables.read_table(files.texts[0]), tables.read_table(files.verdicts)
folder.mkdir(parents=True, exist_ok=True)
for name, rows in list_kept(texts, verdicts, params.campaign, params.seed):
    if params.campaign == OF_TASK:
        # In the campaign's own order, on which a seed's training depends.
        evidence = _evidence.read_configured(snakemake.config)
        whole = pd.DataFrame({"text": (evidence.result or {})["campaign"]["rows"]})
        rows = whole.assign(general_text=whole["text"].isin(evidence.rows[1]))[whole["text"].isin(rows)]
    rows.to_csv(folder / f"{name}.csv", index=False)
