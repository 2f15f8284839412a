"""Writes the table plan."""

from quorum import planner
from quorum.inputs.readers.foreign import read_frame
from quorum.planner import needs
from quorum.planner.scaling import Transfer
from quorum.statistics.evidence import Needed
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.defense_grid import DEFENSE_GRID
from quorum.storage.schemas.plan import PLAN
from quorum.storage.schemas.tipping import TIPPING_CURVE, TIPPING_POINTS

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
authors = needs.authors(tables.read_table(files.submitted, CONTRIBUTIONS)) if files.submitted else {}
table = planner.plan(
    needs.scenarios(params.planner["scenarios"], params.study | authors),
    tables.read_table(files.points, TIPPING_POINTS),
    tables.read_table(files.curve, TIPPING_CURVE),
    tables.read_table(files.grid, DEFENSE_GRID),
    strength=params.strength,
    confidence=params.statistics["confidence"],
    needed=Needed.of(params.statistics),
    scaling=read_frame(files.scaling),
    transfer=Transfer(**params.transfer),
)
tables.publish(table, snakemake.output.parquet, PLAN)
