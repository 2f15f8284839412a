"""Writes the table professions."""

from quorum.findings.professions import professions
from quorum.jobs import logbook
from quorum.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.schemas.audit import AUDIT
from quorum.storage.schemas.professions import PROFESSIONS

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
table = professions(
    tables.read_table(files.shares) if files.shares else None,
    tables.read_table(files.audits),
    tables.gather(files.base_audits, AUDIT, [{"seed": seed} for seed in params.seeds]),
    read_frame(files.people),
    params.statistics,
)
tables.publish(table, snakemake.output.parquet, PROFESSIONS)
