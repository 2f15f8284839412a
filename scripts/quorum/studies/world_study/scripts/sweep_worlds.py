"""Tries all filters against one style in every world."""

import pandas as pd

from quorum import defenses
from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.real_sentences import REAL_SENTENCES
from quorum.studies.bargaining.findings import filter_grid
from quorum.studies.bargaining.world import background, mimicry
from quorum.studies.world_study.run_tables import WORLD_CELLS
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params, seed = snakemake.input, snakemake.params, int(snakemake.wildcards.seed)
people, lexicon = tables.read_table(files.sentences, REAL_SENTENCES), read_frame(files.keywords)
read = {name: read_frame(files[name]) for name in ("professions", *background.WORDINGS)}
axis = Axis(params.axis)
material = {
    purpose: background.material(axis, purpose, people=people, **read) for purpose in ("background", "reference")
}
pool, cells = tables.read_table(files.pool, CONTRIBUTIONS) if files.pool else None, []
further = defenses.load_further(params.defense["names"], params.axis, files, snakemake.threads)
for world in logbook.progress(params.worlds, "worlds"):
    firm, clean = (
        background.write_background(of_purpose, seed=seed, overlap=params.world["overlap"], **world[purpose])
        for purpose, of_purpose in material.items()
    )
    sent = mimicry.write_pool(axis, firm, read["professions"], seed=seed, **params.pool) if pool is None else pool
    found = filter_grid.judged(
        firm, sent, clean, params.size, params.defense["names"], params.defense["strengths"], seed, lexicon, further
    )
    cells.append(found.assign(**{name: value for name, value in world.items() if name not in material}))
campaign = {"style": snakemake.wildcards.style, "strategy": snakemake.wildcards.strategy, "seed": seed}
tables.write_table(pd.concat(cells).assign(**campaign), snakemake.output.cells, WORLD_CELLS)
