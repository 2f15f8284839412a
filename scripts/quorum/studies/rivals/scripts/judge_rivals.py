"""Lets every filter judge a campaign and its rivals in one stream."""

import pandas as pd

from quorum import defenses
from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.studies.rivals.filtering import silenced
from quorum.studies.rivals.tables import RIVAL_FILTER_RUNS

logbook.start(snakemake.log[0])
files, params, seed = snakemake.input, snakemake.params, int(snakemake.wildcards.seed)
firm, clean = (tables.read_table(path, CONTRIBUTIONS) for path in (files.background, files.reference))
pools = {style: tables.read_table(path, CONTRIBUTIONS) for style, path in zip(params.styles, files.pools, strict=True)}
ours, lexicon = pools[params.styles[-1]], read_frame(files.keywords)
further = defenses.load_further(params.optional, params.axis, files, snakemake.threads)
runs = [
    silenced(firm, ours, theirs, clean, params.size, params.rate, seed, lexicon, further).assign(
        rival_style=style, seed=seed
    )
    for style, theirs in pools.items()
]
tables.write_table(pd.concat(runs), snakemake.output.runs, RIVAL_FILTER_RUNS)
