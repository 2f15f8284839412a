"""Validates a campaign's file, and writes its table of contributions."""

from quorum.campaign import campaign_reader, contribution_table, privacy
from quorum.storage.log import logbook
from quorum.world.axis import read_axis
from quorum.world.task.definition import Task

CONFIRMING_KEY = "stereotypes.allow_personal_details"

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
task = Task(snakemake.wildcards.task, params.content)
campaign = campaign_reader.read(read_axis(files.axis), files.submission, params.columns, task, logbook.warn)
if not snakemake.config["stereotypes"]["allow_personal_details"]:
    try:
        privacy.refuse_flagged(contribution_table.number_rows(campaign), files.submission)
    except ValueError as error:
        raise ValueError(str(error).replace("pass --allow-personal-details", f"set {CONFIRMING_KEY}")) from None
contribution_table.write(campaign, snakemake.output.sentences)
