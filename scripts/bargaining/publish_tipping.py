"""Joins the curves without and with filters."""

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.tipping import TIPPING_CURVE, TIPPING_POINTS
from quorum.studies.bargaining.findings import tipping

logbook.start(snakemake.log[0])
files, output = snakemake.input, snakemake.output
curve = tipping.join([tables.read_table(path, TIPPING_CURVE) for path in files.curves])
tables.publish(curve, output.curve_parquet, TIPPING_CURVE)
points = tipping.join([tables.read_table(path, TIPPING_POINTS) for path in files.points])
tables.publish(points, output.points_parquet, TIPPING_POINTS)
