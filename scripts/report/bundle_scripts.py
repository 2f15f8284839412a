"""Puts what draws charts in a browser into one script."""

from quorum import figures
from quorum.storage import files
from quorum.storage.log import logbook

logbook.start(snakemake.log[0])
files.write_text(snakemake.output.vega, figures.bundle_scripts())
