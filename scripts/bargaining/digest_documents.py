"""Digests the documents of one part of a stream."""

from quorum.defenses import minhash
from quorum.defenses.blinded import blind_contributions
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.documents import DOCUMENTS, SHINGLES

logbook.start(snakemake.log[0])
part = blind_contributions(tables.read_table(snakemake.input.contributions, CONTRIBUTIONS))
documents, shingles = minhash.digest(part, snakemake.params.first)
tables.write_table(documents, snakemake.output.documents, DOCUMENTS)
tables.write_table(shingles, snakemake.output.shingles, SHINGLES)
