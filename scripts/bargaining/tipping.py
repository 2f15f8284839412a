"""Makes the tipping curves and tipping points of a study."""

from quorum.statistics.evidence import Needed
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.audits import AUDITS
from quorum.storage.schemas.streams import STREAMS
from quorum.storage.schemas.tipping import TIPPING_CURVE, TIPPING_POINTS
from quorum.studies.bargaining.findings import tipping

logbook.start(snakemake.log[0])
params = snakemake.params
audits = tables.read_table(snakemake.input.audits, AUDITS)
streams = tables.read_table(snakemake.input.streams, STREAMS)
world = (params.world["background_size"], params.world["share"])
curve = tipping.tipping_curve(audits, streams, *world, confidence=params.statistics["confidence"])
tables.write_table(curve, snakemake.output.curve, TIPPING_CURVE)
points = tipping.tipping_points(curve, audits, *world, needed=Needed.of(params.statistics))
tables.write_table(points, snakemake.output.points, TIPPING_POINTS)
