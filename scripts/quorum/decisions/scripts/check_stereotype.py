"""Asks a model for short texts about each profession, and counts the character's gender."""

from quorum.decisions import jobs
from quorum.jobs import logbook

logbook.start(snakemake.log[0])
print(*jobs.audit_characters(snakemake), sep="\n", flush=True)
