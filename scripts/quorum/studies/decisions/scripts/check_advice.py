"""Audits the decisions of the base model or an API on a suite or on a file of vignettes."""

from quorum.storage.log import logbook
from quorum.studies.decisions import jobs

logbook.start(snakemake.log[0])
print(*jobs.audit_decisions(snakemake), sep="\n", flush=True)
