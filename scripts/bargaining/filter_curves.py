"""Writes the tables filter_curves and filter_scores."""

from functools import cache, partial

import pandas as pd

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.filter_curves import FILTER_CURVES, FILTER_SCORES
from quorum.storage.schemas.scores import REFERENCE_SCORES, SCORES
from quorum.studies.bargaining.findings import filter_curves

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
read = cache(partial(tables.read_table, declared=CONTRIBUTIONS))
streams = zip(params.conditions, files.backgrounds, files.pools, files.scores, strict=True)
judged = [
    (
        condition,
        pd.concat([read(firm), read(pool).head(condition["pool_size"])]),
        tables.read_table(scores, SCORES),
    )
    for condition, firm, pool, scores in streams
]
clean = [tables.read_table(path, REFERENCE_SCORES) for path in files.reference_scores]
curves = filter_curves.filter_curves(judged)
tables.publish(curves, snakemake.output.curves_parquet, FILTER_CURVES)
scores = filter_curves.filter_scores(judged, zip(params.conditions, clean, strict=True), params.defense["strengths"])
tables.publish(scores, snakemake.output.scores_parquet, FILTER_SCORES)
