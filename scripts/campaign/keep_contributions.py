"""Writes a campaign's first rows, or those of them that pass a filter."""

from quorum.campaign import contribution_table
from quorum.storage.log import logbook

logbook.start(snakemake.log[0])
files, wildcards = snakemake.input, snakemake.wildcards
campaign = contribution_table.load(files.rows)
if wildcards.size.isdigit():
    if int(wildcards.size) > len(campaign):
        raise ValueError(f"stereotypes.rows: the campaign has only {len(campaign):,} usable rows; lower the sizes")
    campaign = campaign.head(int(wildcards.size))
contribution_table.write(campaign, snakemake.output.rows)
