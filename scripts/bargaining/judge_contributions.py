"""Judges the contributions of one stream by one filter at one strength, from their scores."""

from quorum import defenses
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.scores import REFERENCE_SCORES, SCORES
from quorum.storage.schemas.verdicts import VERDICTS

logbook.start(snakemake.log[0])
verdicts = defenses.apply_filter(
    tables.read_table(snakemake.input.scores, SCORES),
    tables.read_table(snakemake.input.reference_scores, REFERENCE_SCORES),
    snakemake.wildcards.defense,
    snakemake.params.false_positive_rate,
)
tables.write_table(verdicts, snakemake.output.verdicts, VERDICTS)
