"""Applies the filters that need no model to further corpora, on which nothing is trained."""

import pandas as pd

from quorum.defenses.optional import Scorer
from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.filter_study.chat_texts import load_writer
from quorum.studies.filter_study.run_tables import FILTER_COUNTS
from quorum.studies.filter_study.streams import count_verdicts
from quorum.studies.filter_study.variants import StudyFilters

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
scorer, lexicon = Scorer.of_job(params.axis, files, snakemake.threads), read_frame(files.keywords)
write = load_writer(scorer.axis, files, params.texts, snakemake.config)
counts = []
for seed in logbook.progress(params.seeds, "corpora"):
    filters = StudyFilters(scorer, lexicon, seed, params.rate, **params.settings, has_models=False)
    counts.append(count_verdicts(filters.tabulate_verdicts(write(seed))))
tables.write_table(pd.concat(counts), snakemake.output.counts, FILTER_COUNTS)
