"""Writes the table of the campaign's rows that pass one of this study's filters."""

from pathlib import Path

import pandas as pd

from quorum.campaign import contribution_table
from quorum.storage.log import logbook

logbook.start(snakemake.log[0])
campaign, name = contribution_table.load(snakemake.input.rows), snakemake.wildcards.defense.partition("-")[2]
passed = pd.read_csv(Path(snakemake.input.kept[0], f"{name}.csv"), dtype=str)["contribution_id"]
contribution_table.write(campaign[campaign["contribution_id"].isin(passed)], snakemake.output.rows)
