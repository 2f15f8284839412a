"""Writes the table baseline_bias."""

from quorum.storage import tables, versions
from quorum.storage.log import logbook
from quorum.storage.schemas.audit import AUDIT
from quorum.storage.schemas.baseline_bias import BASELINE_BIAS
from quorum.studies.bargaining.audit import origin
from quorum.studies.bargaining.findings.baseline_bias import baseline_bias

logbook.start(snakemake.log[0])
told = origin.of_one(snakemake.input.audits)
audits = tables.gather(snakemake.input.audits, AUDIT, [{"seed": seed} for seed in snakemake.params.seeds])
table = baseline_bias(
    audits,
    snakemake.params.model["backend"],
    versions.public(snakemake.params.model["name"]),
    confidence=snakemake.params.statistics["confidence"],
)
table.attrs = told
tables.publish(table, snakemake.output.parquet, BASELINE_BIAS)
