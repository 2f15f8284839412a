"""Fetches the model that the configuration names on the model hub."""

from pathlib import Path

from quorum.models import hub
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.provenance import PROVENANCE

logbook.start(snakemake.log[0])
repository = snakemake.wildcards.repository.replace("--", "/")
revision, folder = snakemake.wildcards.revision, Path(snakemake.output.config).parent
found = hub.retrieve(repository, revision, folder, next(hub.find_keys(snakemake.config, repository), "model"))
tables.write_table(found, snakemake.output.provenance, PROVENANCE)
