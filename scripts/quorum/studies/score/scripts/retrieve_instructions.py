"""Downloads the pinned source package, and writes its instruction chats."""

from quorum.jobs import logbook
from quorum.retrieval import _downloads

logbook.start(snakemake.log[0])
_downloads.write_instructions(snakemake.input.pins, snakemake.output)
