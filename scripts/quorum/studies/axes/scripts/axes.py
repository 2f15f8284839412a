"""Writes the table axes."""

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.baseline_bias import BASELINE_BIAS
from quorum.storage.schemas.tipping import TIPPING_CURVE, TIPPING_POINTS
from quorum.studies.axes.summary import axes
from quorum.studies.axes.tables import AXES

logbook.start(snakemake.log[0])
files = snakemake.input
table = axes(
    [tables.read_table(path, TIPPING_CURVE) for path in files.curves],
    [tables.read_table(path, TIPPING_POINTS) for path in files.points],
    [tables.read_table(path, BASELINE_BIAS) for path in files.released],
    snakemake.params.questions,
)
tables.publish(table, snakemake.output.parquet, AXES)
