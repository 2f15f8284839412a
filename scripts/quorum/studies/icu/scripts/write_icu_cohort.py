"""Reads the challenge's records, or a custom table with series, as the cohort of the ICU study."""

from pathlib import Path

import numpy as np

from quorum.inputs.readers.foreign import shown
from quorum.inputs.readers.own_tables import read_entry
from quorum.storage import tables
from quorum.storage.files import atomically
from quorum.storage.log import logbook
from quorum.studies.icu import cohort
from quorum.studies.icu.run_tables import ICU_DESCRIPTION
from quorum.studies.minority.schemas.population import POPULATION

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
if params.entry:
    with logbook.warnings_of(params.entry["name"]):
        table, series = read_entry(params.entry, files.table, files.series)
        assert series is not None  # The configuration's check requires it.
        found = cohort.read_custom(table, series, params.entry)
    for path, frame in ((files.table, table), (files.series, series)):
        print(f"{shown(path)}: {len(frame):,} rows", *frame.attrs["read"], sep="\n")
else:
    paths = zip(map(Path, files.records), map(Path, files.outcomes), strict=True)
    sets = dict(zip(params.icu["sets"], paths, strict=True))
    found = cohort.read_challenge(sets, params.origin, params.icu["long_stay_days"], params.icu["group"])
tables.write_table(found.people, snakemake.output.people, POPULATION)
atomically(snakemake.output.steps, lambda path: np.save(path, found.steps), private=True)
tables.write_table(tables.as_table([found.description], ICU_DESCRIPTION), snakemake.output.description, ICU_DESCRIPTION)
