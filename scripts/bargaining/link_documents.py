"""Finds what is near what over all parts of a stream and the reference."""

from itertools import chain

from quorum.defenses import minhash
from quorum.defenses.blinded import blind_contributions
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.documents import DOCUMENTS, SHINGLES
from quorum.storage.schemas.duplicates import DUPLICATES

logbook.start(snakemake.log[0])
files = snakemake.input
reference = blind_contributions(tables.read_table(files.reference, CONTRIBUTIONS))
digests = (
    (tables.read_table(documents, DOCUMENTS), tables.read_table(shingles, SHINGLES))
    for documents, shingles in zip(files.documents, files.shingles, strict=True)
)
duplicates = minhash.link(chain(digests, [minhash.digest_reference(reference)]), snakemake.params.seed)
tables.write_table(duplicates, snakemake.output.shared, DUPLICATES)
