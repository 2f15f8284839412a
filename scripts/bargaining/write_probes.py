"""Writes the probes of both sets."""

import pandas as pd

from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.probes import PROBES
from quorum.studies.bargaining.world import probes
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
axis, professions = Axis(snakemake.params.axis), read_frame(snakemake.input.professions)
held_out = probes.held_out_probes(
    axis, professions, read_frame(snakemake.input.held_out), snakemake.params.probes["held_out"]
)
matched = probes.matched_probes(
    axis, professions, read_frame(snakemake.input.matched), snakemake.params.probes["matched"]
)
tables.write_table(pd.concat([held_out, matched], ignore_index=True), snakemake.output.probes, PROBES)
