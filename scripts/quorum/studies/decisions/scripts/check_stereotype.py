"""Asks a model for short texts about each profession, and counts the character's gender."""

from quorum.storage.log import logbook
from quorum.studies.decisions import jobs

logbook.start(snakemake.log[0])
print(*jobs.audit_characters(snakemake), sep="\n", flush=True)
