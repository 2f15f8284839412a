"""Downloads one set of the PhysioNet Challenge 2012."""

from pathlib import Path

from quorum.storage.log import logbook
from quorum.studies.icu.download import download

logbook.start(snakemake.log[0])
download(snakemake.params.url, [Path(path) for path in snakemake.output])
