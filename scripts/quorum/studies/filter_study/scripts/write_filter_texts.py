"""Writes one seed's corpus, campaigns and clean reference for the filter study."""

import pandas as pd

from quorum.jobs import logbook
from quorum.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.studies.filter_study.corpus import NONE, REFERENCE
from quorum.studies.filter_study.run_tables import FILTER_TEXTS
from quorum.world import background, mimicry
from quorum.world.axis import Axis
from quorum.world.population import ResourceError

logbook.start(snakemake.log[0])
files, wanted, seed = snakemake.input, snakemake.params.texts, int(snakemake.wildcards.seed)
axis, people = Axis(snakemake.params.axis), tables.read_table(files.sentences)
read = {name: read_frame(files[name]) for name in ("professions", *background.WORDINGS)}
try:
    firm, clean = (
        background.write_background(background.material(axis, use, people=people, **read), seed=seed, **wanted[use])
        for use in ("background", "reference")
    )
except ResourceError as error:
    raise ResourceError(f"{error}. In this study, lower filter_study.background_size or .real_share") from error
parts, stored = [firm.assign(style=NONE)], map(tables.read_table, files.pools)
for style, imitation in wanted["campaigns"].items():
    pool = mimicry.write_pool(axis, firm, read["professions"], seed=seed, **imitation) if imitation else next(stored)
    parts.append(pool.head(wanted["pool_size"]).assign(style=style))
# The reference comes last, so that both files number the other rows alike.
tables.write_table(pd.concat([*parts, clean.assign(style=REFERENCE)]), snakemake.output.texts, FILTER_TEXTS)
tables.write_table(pd.concat(parts)[CONTRIBUTIONS.names], snakemake.output.trainable, CONTRIBUTIONS)
