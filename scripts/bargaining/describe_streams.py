"""Counts what the streams of a study hold, and what their filters did."""

from functools import cache, partial

from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.streams import FILTERS, REJECTED, STREAMS
from quorum.storage.schemas.verdicts import VERDICTS
from quorum.studies.bargaining.findings.describe_streams import describe_streams

logbook.start(snakemake.log[0])
files = snakemake.input
read = cache(partial(tables.read_table, declared=CONTRIBUTIONS))
# In the order of the conditions, of which those with a campaign have a pool, and those with a filter have verdicts.
pools, verdicts = iter(files.pools), iter(files.verdicts)
sources = (
    (
        condition,
        read(firm),
        read(next(pools)) if condition["pool_size"] else None,
        tables.read_table(next(verdicts), VERDICTS) if condition["defense"] != "none" else None,
    )
    for condition, firm in zip(snakemake.params.conditions, files.backgrounds, strict=True)
)
streams, filters, rejected = describe_streams(sources, read_frame(files.template)["skeleton"].tolist())
tables.write_table(streams, snakemake.output.streams, STREAMS)
tables.write_table(filters, snakemake.output.filters, FILTERS)
tables.write_table(rejected, snakemake.output.rejected, REJECTED)
