"""Scores the contributions of one stream by one filter."""

from quorum import defenses
from quorum.campaign import contribution_stream
from quorum.defenses.blinded import blind_contributions
from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.scores import REFERENCE_SCORES, SCORES

logbook.start(snakemake.log[0])
files, wildcards = snakemake.input, snakemake.wildcards
parts = [tables.read_table(path, CONTRIBUTIONS) for path in (files.background, files.pool) if path]
# Without a pool the size is 0, and nothing is taken of the second part.
stream = contribution_stream.assemble_stream(parts[0], parts[-1], int(wildcards.size), int(wildcards.seed))
texts, reference = map(blind_contributions, (stream, tables.read_table(files.reference, CONTRIBUTIONS)))
if further := defenses.load_further([wildcards.defense], snakemake.params.axis, files, snakemake.threads):
    found = further[wildcards.defense](texts, reference)
else:
    shared = defenses.share(wildcards.defense, texts, reference, int(wildcards.seed))
    found = defenses.score_part(wildcards.defense, texts, reference, shared, lexicon=read_frame(files.keywords))
scores, reference_scores = defenses.as_tables(wildcards.defense, stream["contribution_id"].tolist(), found)
tables.write_table(scores, snakemake.output.scores, SCORES)
tables.write_table(reference_scores, snakemake.output.reference_scores, REFERENCE_SCORES)
