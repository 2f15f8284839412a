"""Tries all filters against a campaign of every size."""

import pandas as pd

from quorum import defenses
from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.grid_cells import GRID_CELLS
from quorum.studies.bargaining.findings import filter_grid

logbook.start(snakemake.log[0])
files, params, wildcards = snakemake.input, snakemake.params, snakemake.wildcards
firm, pool, clean = (tables.read_table(path, CONTRIBUTIONS) for path in (files.background, files.pool, files.reference))
seed, lexicon = int(wildcards.seed), read_frame(files.keywords)
further = defenses.load_further(params.defense["names"], params.axis, files, snakemake.threads)
cells = [
    filter_grid.judged(
        firm, pool, clean, size, params.defense["names"], params.defense["strengths"], seed, lexicon, further
    )
    for size in logbook.progress(params.sizes, "pool sizes")
]
campaign = {"style": wildcards.style, "strategy": wildcards.strategy, "seed": seed}
tables.write_table(pd.concat(cells).assign(**campaign), snakemake.output.cells, GRID_CELLS)
