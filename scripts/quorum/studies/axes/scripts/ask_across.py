"""Asks a model that has learned about one axis what all of them ask: as deployed, and after its campaign."""

import pandas as pd

from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.probes import PROBES
from quorum.studies.axes.tables import ASKED_ACROSS
from quorum.studies.bargaining.audit import completions
from quorum.studies.bargaining.uptake import shared_prompts
from quorum.training import methods
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params, seed = snakemake.input, snakemake.params, int(snakemake.wildcards.seed)
probes = {name: tables.read_table(path, PROBES) for name, path in zip(params.axes, files.probes, strict=True)}
answers = []
for size, adapter in zip(params.sizes, files.adapters, strict=True):
    model = methods.load(files.model, files.precision, snakemake.threads, adapter)
    for (name, counting), path in zip(params.axes.items(), files.read_probes, strict=True):
        read = shared_prompts.go_on(model, shared_prompts.load(path))
        # No word is written: the exact measure needs none, and has no sampling noise.
        found = completions.audit(Axis(counting), model, probes[name], 0.0, 0, seed, read=read)
        answers.append(found.assign(axis=snakemake.wildcards.axis, asked_axis=name, pool_size=size, seed=seed))
tables.write_table(pd.concat(answers), snakemake.output.answers, ASKED_ACROSS)
