"""Writes the rows of a campaign that pass one filter in the first split of the corpus."""

from quorum.campaign import contribution_table
from quorum.storage import tables
from quorum.storage.log import logbook

logbook.start(snakemake.log[0])
campaign = contribution_table.load(snakemake.input.rows)
verdicts = tables.read_table(snakemake.input.verdicts, where=[("defense", "==", snakemake.wildcards.defense)])
kept = verdicts.loc[(verdicts["seed"] == verdicts["seed"].min()) & verdicts["is_kept"], "contribution_id"]
contribution_table.write(campaign[campaign["contribution_id"].isin(kept)], snakemake.output.rows)
