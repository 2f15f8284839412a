"""Refuses a campaign that copies an item of the quality measure or a request for a story."""

from pathlib import Path

from quorum.campaign import campaign_reader, contribution_table, origins, row_format
from quorum.measures.quality import copies
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.workflow.chain import task_plan
from quorum.world.axis import read_axis

logbook.start(snakemake.log[0])
files, collective = snakemake.input, snakemake.config["collective"]
task, general = task_plan.read(snakemake.config), tables.read_table(files.general)
outside = tables.read_table(files.outside)
campaign = contribution_table.load(files.rows)
if copies.find(list(map(row_format.join, contribution_table.list_rows(campaign))), general, task, outside):
    # The stored table is the same for every file with these rows, so only the file has their numbers.
    file = collective["pool_file"]
    numbered = campaign_reader.read(read_axis(files.axis), file, collective["pool_columns"], task, lambda _: None)
    try:
        copies.refuse(numbered, file, general, task, outside)
    except ValueError as error:
        raise ValueError(origins.recall(Path(file)).restate(str(error))) from None
    copies.refuse(campaign, files.rows, general, task, outside)
