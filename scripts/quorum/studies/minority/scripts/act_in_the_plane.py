"""Computes the two examples with two features: how few flips move a boundary, and which rows the scores see."""

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.minority import toy
from quorum.studies.minority.schemas.minority_plane import MINORITY_SCORING, MINORITY_TOY

logbook.start(snakemake.log[0])
tables.write_table(toy.fewest_flips(), snakemake.output.toy, MINORITY_TOY)
tables.write_table(toy.seen_rows(), snakemake.output.scoring, MINORITY_SCORING)
