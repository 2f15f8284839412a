"""Writes a pool in the shapes of the background's sentences, and validates it as any submission."""

from quorum.campaign import submissions
from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.rejections import REJECTIONS
from quorum.studies.bargaining.world import mimicry
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, seed = snakemake.input, int(snakemake.wildcards.seed)
professions, health = read_frame(files.professions), read_frame(files.health)["term"].tolist()
background = tables.read_table(files.background, CONTRIBUTIONS)
axis = Axis(snakemake.params.axis)
written = mimicry.write_pool(axis, background, professions, seed=seed, **snakemake.params.pool)
pool, rejections = submissions.validate_written(axis, written, health, professions)
size = min(snakemake.params.largest, len(written))
submissions.require_size(pool, rejections, size, "the generated campaign")
tables.write_table(rejections, snakemake.output.rejections, REJECTIONS)
tables.write_table(pool, snakemake.output.contributions, CONTRIBUTIONS)
