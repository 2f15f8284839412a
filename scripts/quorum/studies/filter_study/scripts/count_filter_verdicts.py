"""Applies the filters that need no model to further corpora, on which nothing is trained."""

import pandas as pd

from quorum.defenses.judging import Judge
from quorum.defenses.optional import Scorer
from quorum.defenses.streams import count_verdicts
from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.filter_study.chat_texts import load_writer
from quorum.studies.filter_study.run_tables import FILTER_COUNTS

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
scorer, lexicon = Scorer.of_job(params.axis, files, snakemake.threads), read_frame(files.keywords)
write = load_writer(scorer.axis, files, params.texts, snakemake.config)
counts = [
    count_verdicts(Judge(scorer, lexicon, seed, params.rate, **params.settings, has_models=False).judge(write(seed)))
    for seed in logbook.progress(params.seeds, "corpora")
]
tables.write_table(pd.concat(counts), snakemake.output.counts, FILTER_COUNTS)
