"""Validates a pool that was submitted as a file."""

import logging

from quorum.campaign import submissions
from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.rejections import REJECTIONS
from quorum.studies.bargaining.world import probes
from quorum.world.axis import Axis
from quorum.world.population import check_professions

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
axis = Axis(params.axis)
professions = check_professions(read_frame(files.professions), files.professions)
terms = [*read_frame(files.health)["term"], *params.collective["health_terms"]]
submission = submissions.read_checked(files.submission, params.columns)
print(submissions.describe(files.submission, submission))
accepted, rejections = submissions.validate_submission(
    axis, submission, terms, professions, require_health=params.collective["require_health"] == submissions.REJECT
)
submissions.keep_rejections(rejections, snakemake.log[0])
logging.info("%d accepted, %d rejected", len(accepted), len(rejections))
if len(rejections):
    print(f"{len(rejections)} left out ({submissions.reasons(rejections)}); quorum check lists the rows.")
if params.collective["require_health"] == submissions.WARN:
    submissions.warn_of_other_topics(accepted, terms, professions, files.submission)
probes.seen_before(probes.about_either(axis, read_frame(files.held_out)["text"]), accepted, files.submission)
tables.write_table(rejections, snakemake.output.rejections, REJECTIONS)
submissions.require_size(accepted, rejections, params.largest, files.submission)
tables.write_table(accepted, snakemake.output.contributions, CONTRIBUTIONS)
