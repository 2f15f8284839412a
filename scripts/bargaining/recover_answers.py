"""Puts the whole answers of a damaged cache, which was set aside, into the cache."""

import pandas as pd

from quorum.models.endpoint import recovery
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.answers import RECOVERED_ANSWERS

logbook.start(snakemake.log[0])
found = recovery.recover(snakemake.config["endpoint"]["cache_file"])
frame = pd.DataFrame(found.items(), columns=["file", "answers"]).astype({"answers": int})
tables.write_table(frame, snakemake.output.table, RECOVERED_ANSWERS)
print(*(f"Recovered {new} responses from {file}" for file, new in found.items()), sep="\n", flush=True)
