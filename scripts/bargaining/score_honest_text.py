"""Scores honest people's sentences."""

import pandas as pd

from quorum import defenses
from quorum.defenses import honest
from quorum.defenses.blinded import blind_contributions
from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.honest_scores import HONEST_REFERENCE_SCORES, HONEST_SCORES
from quorum.storage.schemas.real_sentences import REAL_SENTENCES
from quorum.world import real_text

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
people = tables.read_table(files.sentences, REAL_SENTENCES)
firm, clean = (tables.read_table(path, CONTRIBUTIONS) for path in (files.background[0], files.reference[0]))
judged, own = people[people["purpose"] == real_text.HONEST], honest.as_sentences(firm)
of_firm = blind_contributions(clean)
of_people = honest.blinded(honest.clean_sample(people, params.defense["reference_size"], params.seed))
lexicon = read_frame(files.keywords)
further = defenses.load_further(params.optional, params.axis, files, snakemake.threads)
scored = [
    honest.score(sentences, reference, stream, calibration, params.seed, lexicon, further)
    for sentences, reference, stream, calibration in (
        (judged, of_firm, honest.REAL, honest.FIRM),
        (judged, of_people, honest.REAL, honest.REAL),
        (own, of_firm, honest.FIRM, honest.FIRM),
    )
]
tables.write_table(pd.concat([scores for scores, _ in scored]), snakemake.output.scores, HONEST_SCORES)
references = pd.concat([reference for _, reference in scored])
tables.write_table(references, snakemake.output.reference_scores, HONEST_REFERENCE_SCORES)
