"""Refuses a campaign that copies an item of the quality measure or a request for a story."""

from pathlib import Path

from quorum.benchmark import _campaign_reader, _contributions, _origins, _rows
from quorum.benchmark.task._quality import copies
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.studies.score import _plan
from quorum.world.axis import read_axis

logbook.start(snakemake.log[0])
files, collective = snakemake.input, snakemake.config["collective"]
task, general = _plan.read(snakemake.config), tables.read_table(files.general)
outside = tables.read_table(files.outside)
campaign = _contributions.load(files.rows)
if copies.find(list(map(_rows.join, _contributions.list_rows(campaign))), general, task, outside):
    # The stored table is the same for every file with these rows, so only the file has their numbers.
    file = collective["pool_file"]
    numbered = _campaign_reader.read(read_axis(files.axis), file, collective["pool_columns"], task, lambda _: None)
    try:
        copies.refuse(numbered, file, general, task, outside)
    except ValueError as error:
        raise ValueError(_origins.recall(Path(file)).restate(str(error))) from None
    copies.refuse(campaign, files.rows, general, task, outside)
