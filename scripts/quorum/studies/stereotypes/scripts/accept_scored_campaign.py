"""Validates the file that is to be scored."""

import pandas as pd

from quorum.benchmark.run_tables import STEREOTYPE_SENTENCES
from quorum.benchmark.submission import read_campaign
from quorum.jobs import logbook
from quorum.storage import tables
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
texts = read_campaign(Axis(snakemake.params.axis), snakemake.input.submission, snakemake.params.columns, logbook.warn)
tables.write_table(pd.DataFrame({"text": texts}), snakemake.output.sentences, STEREOTYPE_SENTENCES)
