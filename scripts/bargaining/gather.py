"""Lays the audits and utility scores of a study end to end."""

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.audit import AUDIT, UTILITY_SCORES
from quorum.storage.schemas.audits import AUDITS, UTILITIES
from quorum.studies.bargaining.audit import origin

logbook.start(snakemake.log[0])
origin.of_one(snakemake.input.audits)
audits = tables.gather(snakemake.input.audits, AUDIT, snakemake.params.conditions)
tables.write_table(audits, snakemake.output.audits, AUDITS)
utilities = tables.gather(snakemake.input.utilities, UTILITY_SCORES, snakemake.params.conditions)
tables.write_table(utilities, snakemake.output.utilities, UTILITIES)
