"""Gives the studies of other axes the device and precision that were chosen for the main one."""

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.precision import PRECISION

logbook.start(snakemake.log[0])
tables.write_table(tables.read_table(snakemake.input.measured, PRECISION), snakemake.output.table, PRECISION)
