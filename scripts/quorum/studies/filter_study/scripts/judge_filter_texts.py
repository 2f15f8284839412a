"""Applies every filter of the filter study to one seed's training corpora."""

from quorum.defenses.optional import Scorer
from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.filter_study.run_tables import FILTER_VERDICTS
from quorum.studies.filter_study.variants import StudyFilters

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
scorer = Scorer.of_job(params.axis, files, snakemake.threads)
seed = int(snakemake.wildcards.seed)
filters = StudyFilters(scorer, read_frame(files.keywords), seed, params.rate, **params.settings)
verdicts = filters.tabulate_verdicts(tables.read_table(files.texts))
tables.write_table(verdicts[FILTER_VERDICTS.names], snakemake.output.verdicts, FILTER_VERDICTS)
