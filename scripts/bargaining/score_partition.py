"""Scores one part of a stream by one filter."""

from quorum import defenses
from quorum.defenses.blinded import blind_contributions
from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.scores import REFERENCE_SCORES, SCORES

logbook.start(snakemake.log[0])
files, defense = snakemake.input, snakemake.wildcards.defense
part = tables.read_table(files.contributions, CONTRIBUTIONS)
texts, reference = map(blind_contributions, (part, tables.read_table(files.reference, CONTRIBUTIONS)))
if further := defenses.load_further([defense], snakemake.params.axis, files, snakemake.threads):
    found = further[defense](texts, reference)
else:
    shared, lexicon = tables.read_table(files.shared) if files.shared else None, read_frame(files.keywords)
    found = defenses.score_part(defense, texts, reference, shared, first_row=snakemake.params.first, lexicon=lexicon)
scores, reference_scores = defenses.as_tables(defense, part["contribution_id"].tolist(), found)
tables.write_table(scores, snakemake.output.scores, SCORES)
tables.write_table(reference_scores, snakemake.output.reference_scores, REFERENCE_SCORES)
