"""Puts what was accepted of a user's file in the place of what was accepted last."""

from quorum.storage import files
from quorum.storage.log import logbook

logbook.start(snakemake.log[0])
for accepted, path in zip(snakemake.input.accepted, snakemake.output, strict=True):
    files.copy(accepted, path)
