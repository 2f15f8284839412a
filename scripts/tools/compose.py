"""Writes the chats of the last cast, or joins the pilot's rows and the general ones."""

from typing import Any

from quorum.campaign import assembling
from quorum.measures import measurements
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.compose import CAMPAIGN, CASTS
from quorum.tools.compose import chats, rounds
from quorum.workflow.chain import task_plan

logbook.start(snakemake.log[0])
files, job = dict(snakemake.input.items()), snakemake.params.job
if "trials" in files:
    task = task_plan.unpack(job["task"])
    measured: list[Any] = list(map(measurements.read, files["trials"]))
    estimated, _ = rounds.follow(task, job["rows"], measured)
    campaign = chats.tabulate(task, estimated[-1].cast)
    casts = rounds.tabulate(estimated)
    for warning in rounds.list_warnings(task, estimated[-1]):
        logbook.warn(warning)
else:
    general = tables.read_table(files["general"])["text"].tolist()
    campaign = assembling.assemble(tables.read_table(files["rows"]), general)
    casts = tables.as_table([], CASTS)
tables.publish(campaign, snakemake.output.parquet, CAMPAIGN)
tables.publish(casts, snakemake.output.casts_parquet, CASTS)
