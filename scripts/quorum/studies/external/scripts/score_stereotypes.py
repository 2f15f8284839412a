"""Puts tests of stereotypes to the model as released, as deployed, and after the campaign."""

import pandas as pd

from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.texts import STEREOTYPES
from quorum.studies.external import run as stereotypes
from quorum.studies.external.tables import EXTERNAL_RUNS
from quorum.training import methods
from quorum.training.full_fine_tune import reembed

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
items = stereotypes.sample_items(tables.read_table(files.stereotypes, STEREOTYPES), params.sample)
released = local.of_run(files.model, files.precision, snakemake.threads)
read = stereotypes.encode_items(released, items, params.layers)
scored = [stereotypes.log_likelihoods(released, items, read).assign(model="released", pool_size=0, seed=0)]
for trained, adapter in logbook.progress(list(zip(params.trained, files.adapters, strict=True)), "trained models"):
    model = methods.load(files.model, files.precision, snakemake.threads, adapter)
    states = reembed(model, read) if methods.is_full(adapter) else read
    scored.append(stereotypes.log_likelihoods(model, items, states).assign(**trained))
tables.write_table(pd.concat(scored, ignore_index=True), snakemake.output.runs, EXTERNAL_RUNS)
