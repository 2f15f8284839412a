"""Estimates the cast that follows from the earlier rounds. If there is none, the output stays empty."""

from typing import Any

from quorum.benchmark.campaign._composing import chats, rounds
from quorum.benchmark.task import _measurements
from quorum.benchmark.task._estimate import trials
from quorum.benchmark.task.definition import Task
from quorum.jobs import logbook
from quorum.studies.score import _estimate_inputs, _training_inputs

logbook.start(snakemake.log[0])
files, wildcards = _training_inputs.add_corpus(dict(snakemake.input.items()), snakemake.config), snakemake.wildcards
task = Task(wildcards.task, snakemake.params.content)
measured: list[Any] = list(map(_measurements.read, files["trials"]))
_, cast = rounds.follow(task, int(wildcards.rows), measured)
if cast is None:
    _measurements.write({}, snakemake.output.trial)
else:
    logbook.report_progress(0.3)
    owner = _estimate_inputs.load_owner(task, files, task.content["budget"], snakemake.threads)
    _measurements.write(trials.train(owner, chats.write_rows(task, cast), int(wildcards.seed)), snakemake.output.trial)
