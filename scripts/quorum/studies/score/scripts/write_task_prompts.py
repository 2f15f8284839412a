"""Writes the prompts of one split of a task."""

from quorum.benchmark.run_tables import TASK_PROMPTS
from quorum.benchmark.task import _prompt_table
from quorum.benchmark.task.definition import Task
from quorum.jobs import logbook
from quorum.storage import tables

logbook.start(snakemake.log[0])
task = Task(snakemake.wildcards.task, snakemake.params.content)
templates = tables.read_table(snakemake.input.templates)["text"].tolist()
prompts = _prompt_table.tabulate(task, snakemake.wildcards.split, templates, snakemake.params.has_chats)
tables.write_table(prompts, snakemake.output.prompts, TASK_PROMPTS)
