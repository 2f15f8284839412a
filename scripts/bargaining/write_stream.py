"""Writes a part of a long stream, or a clean reference for it."""

from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.texts import TEXTS
from quorum.studies.bargaining.world import grammar, streams
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
material = streams.gather_material(
    Axis(params.axis),
    tables.read_table(files.texts, TEXTS)["text"].tolist(),
    grammar.expand(read_frame(files.skeletons))["text"].tolist(),
    [text for path in files.campaign for text in grammar.expand(read_frame(path))["text"]],
    read_frame(files.professions)["profession"].tolist(),
)
part = streams.write_stream(material, params.rows, params.first, params.last, params.seed, params.clean)
tables.write_table(part, snakemake.output.contributions, CONTRIBUTIONS)
