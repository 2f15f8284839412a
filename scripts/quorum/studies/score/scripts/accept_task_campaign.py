"""Validates the file that is to be scored on a task."""

import json

from quorum.benchmark import _chat_campaign, _rows
from quorum.benchmark.submission import read_campaign
from quorum.benchmark.task.definition import Task
from quorum.jobs import logbook
from quorum.storage import files as storage
from quorum.world.axis import read_axis

logbook.start(snakemake.log[0])
file, params, axis = snakemake.input.submission, snakemake.params, read_axis(snakemake.input.axis)
task = Task(snakemake.wildcards.task, params.content)
if _chat_campaign.has_chats(file, params.columns):
    rows = list(_chat_campaign.read(axis, file, task, logbook.warn).values())
else:
    rows = list(read_campaign(axis, file, params.columns, logbook.warn, task=task))
storage.write_text(snakemake.output.sentences, json.dumps(list(map(_rows.dump, rows))))
