"""Lists everything that was retrieved in one table."""

import pandas as pd

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.provenance import PROVENANCE

logbook.start(snakemake.log[0])
parts = [tables.read_table(path, PROVENANCE) for path in snakemake.input.provenance]
tables.write_table(pd.concat(parts).drop_duplicates(), snakemake.output.table, PROVENANCE)
