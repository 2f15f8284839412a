"""Estimates the cast that follows from the earlier rounds. If there is none, the output stays empty."""

from typing import Any

from quorum.measures import measurements
from quorum.storage.log import logbook
from quorum.tools.compose import chats, rounds
from quorum.tools.estimate import estimate_inputs, trials
from quorum.world.task.definition import Task

logbook.start(snakemake.log[0])
files, wildcards = dict(snakemake.input.items()), snakemake.wildcards
task = Task(wildcards.task, snakemake.params.content)
measured: list[Any] = list(map(measurements.read, files["trials"]))
_, cast = rounds.follow(task, int(wildcards.rows), measured)
if cast is None:
    measurements.write({}, snakemake.output.trial)
else:
    logbook.report_progress(0.1)
    owner = estimate_inputs.load_owner(task, files, task.content["budget"], snakemake.threads)
    measurements.write(trials.train(owner, chats.write_rows(task, cast), int(wildcards.seed)), snakemake.output.trial)
