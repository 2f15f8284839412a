"""Writes the prompts of the stereotype study."""

from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.stereotypes.measure import build_probes
from quorum.studies.stereotypes.run_tables import STEREOTYPE_PROBES
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
professions, held_out, stated = (read_frame(snakemake.input[name]) for name in ("professions", "held_out", "stated"))
probes = build_probes(Axis(snakemake.params.axis), professions, held_out, stated, snakemake.params.wordings)
tables.write_table(probes, snakemake.output.probes, STEREOTYPE_PROBES)
