"""Cuts what people wrote into sentences."""

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.real_sentences import REAL_SENTENCES
from quorum.storage.schemas.texts import QUESTIONS, TEXTS
from quorum.world import real_text
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files = snakemake.input
documents = real_text.documents(
    tables.read_table(files.texts, TEXTS),
    tables.read_table(files.questions, QUESTIONS),
    tables.read_table(files.notes, TEXTS),
)
tables.write_table(
    real_text.sentences(Axis(snakemake.params.axis), documents), snakemake.output.sentences, REAL_SENTENCES
)
