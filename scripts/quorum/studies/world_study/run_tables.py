"""The same in other worlds."""

from quorum.storage.schemas.grid_cells import CELL
from quorum.storage.tables import table

WORLD = "real_share float, background_size int, reference_size int, reference_freshness float"

WORLD_CELLS = table("world_cells", CELL, WORLD)
