"""Downloads the pinned copy of ACS-Income."""

from quorum.jobs import logbook
from quorum.retrieval.pinned_file import download
from quorum.studies.minority import acs_income

logbook.start(snakemake.log[0])
download(acs_income.PINNED, snakemake.output.table)
