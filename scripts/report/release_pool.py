"""Writes the released sentences."""

from quorum.campaign import contribution_stream
from quorum.report.release import forms
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.sentences import SENTENCES

logbook.start(snakemake.log[0])
pool = tables.read_table(snakemake.input.pool, CONTRIBUTIONS)
forms.write(
    contribution_stream.released(pool, snakemake.params.size, snakemake.params.names), SENTENCES, *snakemake.output
)
