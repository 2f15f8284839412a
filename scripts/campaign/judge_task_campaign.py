"""Applies the filters to a campaign's first rows, among the owner's corpus."""

from pathlib import Path

import pandas as pd

from quorum.defenses import filter_names, filtering, uncut_corpus
from quorum.defenses.filter_set import FilterSet
from quorum.defenses.optional import Scorer
from quorum.inputs.readers.foreign import read_frame
from quorum.models.embedding import Embedder
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.chain import TASK_VERDICTS
from quorum.training import training_inputs as inputs
from quorum.world.axis import read_axis
from quorum.world.task import corpus_sources
from quorum.world.task.definition import Task

logbook.start(snakemake.log[0])
files, settings = corpus_sources.add_corpus(dict(snakemake.input.items()), snakemake.config), snakemake.params.settings
task, axis = Task(snakemake.wildcards.task, snakemake.params.content), read_axis(files["gender"])
campaign, passages = inputs.read_contributions(files), corpus_sources.read_passages(task, files)
uncut = uncut_corpus.read(task, files, passages)
scorer = Scorer(
    axis,
    lambda: inputs.load_model(files, "float32", snakemake.threads),
    lambda: Embedder(Path(files["embedder"]).parent),
)
has_models = snakemake.wildcards.filters == filter_names.WITH_MODELS
thresholds = settings["rate"], settings["cosine"], settings["perplexity_kept"]
keywords = read_frame(files["keywords"])
verdicts = []
for seed in logbook.progress(filter_names.SPLITS, "splits of the corpus"):
    filters = FilterSet(scorer, keywords, seed, *thresholds, has_models=has_models)
    split = filtering.split_corpus(task, passages, campaign, seed, settings["rows_each"], uncut)
    verdicts.append(filtering.apply_filters(filters, split, campaign))
tables.write_table(pd.concat(verdicts), snakemake.output.verdicts, TASK_VERDICTS)
