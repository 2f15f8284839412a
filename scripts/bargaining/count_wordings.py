"""Counts the wordings of one part of a stream."""

from quorum.defenses import repetition
from quorum.defenses.blinded import blind_contributions
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.shared_wordings import SHARED_WORDINGS

logbook.start(snakemake.log[0])
part = blind_contributions(tables.read_table(snakemake.input.contributions, CONTRIBUTIONS))
tables.write_table(repetition.count(part), snakemake.output.counted, SHARED_WORDINGS)
