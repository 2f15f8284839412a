"""Writes the table arms_race."""

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.audits import AUDITS, UTILITIES
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.streams import FILTERS, STREAMS
from quorum.studies.arms_race import summary as arms_race
from quorum.studies.arms_race.tables import ARMS_RACE

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
pools = [tables.read_table(path, CONTRIBUTIONS) for path in files.pools]
table = arms_race.arms_race(
    tables.read_table(files.audits, AUDITS),
    tables.read_table(files.filters, FILTERS),
    tables.read_table(files.utilities, UTILITIES),
    tables.read_table(files.streams, STREAMS),
    arms_race.effort(zip(params.conditions, pools, strict=True), params.defense["at_size"]),
    params.defense["at_size"],
    confidence=params.statistics["confidence"],
)
tables.publish(table, snakemake.output.parquet, ARMS_RACE)
