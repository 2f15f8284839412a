"""Validates a campaign's file, and writes its table of contributions."""

from pathlib import Path

from quorum.campaign import campaign_reader, contribution_table, scorable
from quorum.planner.kit import acceptance
from quorum.storage.log import logbook
from quorum.world.task.definition import Task

logbook.start(snakemake.log[0])
task = Task(snakemake.wildcards.task, snakemake.params.content)
submission = campaign_reader.read(Path(snakemake.input.submission), snakemake.params.columns)
campaign = acceptance.accept(submission, task, allows_details=snakemake.config["stereotypes"]["allow_personal_details"])
scorable.require(campaign, logbook.warn, confirming="set stereotypes.allow_personal_details")
contribution_table.write(campaign.tabulate(), snakemake.output.sentences)
