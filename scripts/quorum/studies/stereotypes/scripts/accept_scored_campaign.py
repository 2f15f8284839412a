"""Validates the file that is to be scored."""

import pandas as pd

from quorum.benchmark.run_tables import STEREOTYPE_SENTENCES
from quorum.benchmark.submission import read_campaign
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
natural = tables.read_table(files.natural).query("held_out")["prompt"]
texts = read_campaign(Axis(params.axis), files.submission, params.columns, logbook.warn, natural)
tables.write_table(pd.DataFrame({"text": texts}), snakemake.output.sentences, STEREOTYPE_SENTENCES)
