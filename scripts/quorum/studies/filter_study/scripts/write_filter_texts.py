"""Writes one seed's corpus, campaigns and clean reference for the filter study."""

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.studies.filter_study.chat_texts import load_writer
from quorum.studies.filter_study.run_tables import FILTER_CHATS, FILTER_TEXTS
from quorum.studies.filter_study.streams import REFERENCE
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
params, output = snakemake.params, snakemake.output
texts = load_writer(Axis(params.axis), snakemake.input, params.texts, snakemake.config)(int(snakemake.wildcards.seed))
tables.write_table(texts, output.texts, FILTER_CHATS if "messages" in texts else FILTER_TEXTS)
if output.get("trainable"):
    tables.write_table(texts.loc[texts["style"] != REFERENCE, CONTRIBUTIONS.names], output.trainable, CONTRIBUTIONS)
