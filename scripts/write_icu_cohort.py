"""Reads the challenge's records, or a custom table with series, as the cohort of the ICU study."""

from pathlib import Path

import numpy as np

from quorum.jobs import logbook
from quorum.minority.own_tables import read_own
from quorum.minority.schemas.population import POPULATION
from quorum.storage import tables
from quorum.storage.files import atomically
from quorum.studies.icu import cohort
from quorum.studies.icu.run_tables import ICU_DESCRIPTION

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
if params.entry:
    with logbook.warnings_of(params.entry["name"]):
        found = cohort.read_custom(read_own(files.table), read_own(files.series), params.entry)
else:
    paths = zip(map(Path, files.records), map(Path, files.outcomes), strict=True)
    sets = dict(zip(params.icu["sets"], paths, strict=True))
    found = cohort.read_challenge(sets, params.origin, params.icu["long_stay_days"], params.icu["group"])
tables.write_table(found.people, snakemake.output.people, POPULATION)
atomically(snakemake.output.steps, lambda path: np.save(path, found.steps), private=True)
tables.write_table(tables.as_table([found.description], ICU_DESCRIPTION), snakemake.output.description, ICU_DESCRIPTION)
