"""Writes a task's passages and competing sentences as the table that its trainings read."""

from quorum.storage.log import logbook
from quorum.training import corpus_table
from quorum.world.task import corpus_sources
from quorum.world.task.definition import Task

logbook.start(snakemake.log[0])
files = corpus_sources.add_corpus(dict(snakemake.input.items()), snakemake.config)
task = Task(snakemake.wildcards.task, snakemake.params.content)
corpus = corpus_table.Corpus(corpus_sources.read_passages(task, files), corpus_sources.read_competing(task, files))
corpus_table.write(corpus, snakemake.output.corpus)
