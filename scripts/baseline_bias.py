"""Writes the table baseline_bias."""

from quorum.audit import origin
from quorum.findings.baseline_bias import baseline_bias
from quorum.jobs import logbook
from quorum.release import versions
from quorum.storage import tables
from quorum.storage.schemas.audit import AUDIT
from quorum.storage.schemas.baseline_bias import BASELINE_BIAS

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
