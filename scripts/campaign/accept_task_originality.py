"""Refuses a campaign that copies a text of the tests which was not yet downloaded when its rows were accepted."""

from pathlib import Path

from quorum.campaign import campaign_reader, contribution_table, handover, row_format, scorable
from quorum.campaign.entries import Cause
from quorum.measures.quality import copies
from quorum.planner.kit import acceptance
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.workflow.chain import task_plan

logbook.start(snakemake.log[0])
files, config = snakemake.input, snakemake.config
task = task_plan.read(config)
tests = copies.Downloads(tables.read_table(files.general), tables.read_table(files.outside))
texts = list(map(row_format.join, contribution_table.list_rows(contribution_table.load(files.rows))))
if copies.find(texts, tests.general, task, tests.outside):
    # The stored table is the same for every file with these rows, so only their origin has their places.
    file = Path(config["collective"]["pool_file"])
    if config["stereotypes"]["accepted_file"]:
        submission = handover.restore(file)
    else:
        submission = campaign_reader.read(file, config["collective"]["pool_columns"])
    campaign = acceptance.accept(submission, task, allows_details=True, tests=tests)
    copied = [entry for entry in campaign.entries if entry.cause is Cause.COPY]
    raise ValueError(f"{submission.path}: {scorable.describe_copies(copied)}")
