"""Validates the file that is to be scored on a task."""

import pandas as pd

from quorum.benchmark.run_tables import STEREOTYPE_SENTENCES
from quorum.benchmark.submission import read_campaign
from quorum.benchmark.task.definition import Task
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.world.axis import read_axis

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
task = Task(snakemake.wildcards.task, params.content)
texts = read_campaign(read_axis(files.axis), files.submission, params.columns, logbook.warn, task=task)
tables.write_table(pd.DataFrame({"text": texts}), snakemake.output.sentences, STEREOTYPE_SENTENCES)
