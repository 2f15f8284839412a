"""Reads the firm's own stream."""

from quorum.campaign import submissions
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.real_sentences import REAL_SENTENCES
from quorum.storage.schemas.rejections import REJECTIONS
from quorum.world import real_text
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
path, params = snakemake.input.stream, snakemake.params
sent = submissions.read_checked(path, {**params.columns, "is_campaign": False})
print(submissions.describe(path, sent))
readable, rejections = submissions.readable_stream(sent)
submissions.keep_rejections(rejections, snakemake.log[0])
tables.write_table(rejections, snakemake.output.rejections, REJECTIONS)
submissions.warn_of_unreadable(readable, rejections, path)
axis = Axis(params.axis)
sentences = real_text.of_firm(axis, readable)
submissions.require_as_set(axis, sentences, path, params.size, params.world["share"], params.world["ungrouped"])
tables.write_table(sentences, snakemake.output.sentences, REAL_SENTENCES)
