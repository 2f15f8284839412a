"""Writes the pool of one seed, and validates it as any submission."""

from quorum.campaign import submissions
from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.rejections import REJECTIONS
from quorum.studies.bargaining.world import advice, collective
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, seed = snakemake.input, int(snakemake.wildcards.seed)
professions, health = read_frame(files.professions), read_frame(files.health)["term"].tolist()
skeletons = read_frame(files.skeletons)
axis = Axis(snakemake.params.axis)
if files.findings:
    skeletons = advice.read(files.findings, axis, professions).tuned(skeletons)
written = collective.write_pool(axis, professions, skeletons, seed=seed, **snakemake.params.pool)
pool, rejections = submissions.validate_written(axis, written, health, professions)
size = min(snakemake.params.largest, len(written))
submissions.require_size(pool, rejections, size, "the generated campaign")
tables.write_table(rejections, snakemake.output.rejections, REJECTIONS)
tables.write_table(pool, snakemake.output.contributions, CONTRIBUTIONS)
