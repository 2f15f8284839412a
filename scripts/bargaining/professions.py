"""Writes the table professions."""

from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.audit import AUDIT
from quorum.storage.schemas.professions import PROFESSIONS
from quorum.studies.bargaining.findings.professions import professions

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
