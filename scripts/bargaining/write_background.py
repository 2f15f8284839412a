"""Writes the background of one seed, or the clean reference of it."""

from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.real_sentences import REAL_SENTENCES
from quorum.studies.bargaining.world import background
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, wildcards = snakemake.input, snakemake.wildcards
material = background.material(
    Axis(snakemake.params.axis),
    snakemake.params.purpose,
    people=tables.read_table(files.sentences, REAL_SENTENCES),
    **{name: read_frame(files[name]) for name in ("professions", *background.WORDINGS)},
)
contributions = background.write_background(
    material, seed=int(wildcards.seed), overlap=float(wildcards.overlap), **snakemake.params.world
)
tables.write_table(contributions, snakemake.output.contributions, CONTRIBUTIONS)
