"""Reads ACS-Income, and writes its people as a population."""

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.minority import acs_income
from quorum.studies.minority.schemas.population import POPULATION

logbook.start(snakemake.log[0])
tables.write_table(acs_income.read(snakemake.input.table), snakemake.output.people, POPULATION)
