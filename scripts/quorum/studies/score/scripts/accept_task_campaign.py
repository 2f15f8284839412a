"""Validates a campaign's file, and writes its table of contributions."""

from quorum.benchmark import _campaign_reader, _contributions
from quorum.benchmark.campaign import privacy
from quorum.benchmark.task.definition import Task
from quorum.jobs import logbook
from quorum.world.axis import read_axis

CONFIRMING_KEY = "stereotypes.allow_personal_details"

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
task = Task(snakemake.wildcards.task, params.content)
campaign = _campaign_reader.read(read_axis(files.axis), files.submission, params.columns, task, logbook.warn)
if not snakemake.config["stereotypes"]["allow_personal_details"]:
    try:
        privacy.refuse_flagged(_contributions.number_rows(campaign), files.submission)
    except ValueError as error:
        raise ValueError(str(error).replace("pass --allow-personal-details", f"set {CONFIRMING_KEY}")) from None
_contributions.write(campaign, snakemake.output.sentences)
