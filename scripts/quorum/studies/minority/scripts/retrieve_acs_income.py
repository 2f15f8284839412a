"""Downloads the pinned copy of ACS-Income."""

from quorum.inputs.downloads.pinned_file import download
from quorum.storage.log import logbook
from quorum.studies.minority import acs_income

logbook.start(snakemake.log[0])
download(acs_income.PINNED, snakemake.output.table)
