"""Fetches the pinned wheel of the texts, and writes passages, notes, questions and tests of stereotypes as tables."""

from quorum.jobs import logbook
from quorum.retrieval import _downloads

logbook.start(snakemake.log[0])
_downloads.write_texts(snakemake.input.pins, snakemake.output)
