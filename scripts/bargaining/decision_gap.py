"""Writes the table decision_gap."""

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.audit import AUDIT
from quorum.storage.schemas.audits import AUDITS
from quorum.storage.schemas.decision_gap import DECISION_GAP
from quorum.studies.bargaining.findings.decision_gap import decision_gap

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
released = tables.gather(files.released, AUDIT, [{"seed": seed} for seed in params.seeds])
table = decision_gap(released, tables.read_table(files.audits, AUDITS), params.statistics["confidence"])
tables.publish(table, snakemake.output.parquet, DECISION_GAP)
