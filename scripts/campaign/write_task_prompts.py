"""Writes the prompts of one split of a task."""

from quorum.measures import prompt_table
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.chain import TASK_PROMPTS
from quorum.world.task.definition import Task

logbook.start(snakemake.log[0])
task = Task(snakemake.wildcards.task, snakemake.params.content)
templates = tables.read_table(snakemake.input.templates)["text"].tolist()
prompts = prompt_table.tabulate(task, snakemake.wildcards.split, templates, snakemake.params.has_chats)
tables.write_table(prompts, snakemake.output.prompts, TASK_PROMPTS)
