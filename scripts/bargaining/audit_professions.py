"""Evaluates the base model and each unfiltered fine-tuned model on every profession in the same wordings."""

import pandas as pd

from quorum.inputs.readers.foreign import read_frame
from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.professions import PROFESSION_SHARES
from quorum.studies.bargaining.audit import professions
from quorum.studies.bargaining.uptake import shared_prompts
from quorum.training import methods
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
axis = Axis(params.axis)
people, wordings = read_frame(files.professions), read_frame(files.wordings)
prompts = professions.build_prompts(axis, people, wordings, params.probes["per_profession"])
model = local.of_run(files.model, files.precision, snakemake.threads)
encoded = shared_prompts.read(model, prompts["prompt"].tolist(), params.layers)
base = professions.score(axis, model, prompts, shared_prompts.go_on(model, encoded))
frames = [base.assign(uptake="released", style="none", strategy="none", pool_size=0, seed=0)]
for weights, condition in logbook.progress(list(zip(files.weights, params.conditions, strict=True)), "models"):
    del model  # Two models at once would double the peak memory.
    model = methods.load(files.model, files.precision, snakemake.threads, weights)
    # Full fine-tuning changes the token embeddings, so no cached state is valid after it.
    shares = professions.score(
        axis, model, prompts, None if methods.is_full(weights) else shared_prompts.go_on(model, encoded)
    )
    frames.append(shares.assign(**{key: condition[key] for key in PROFESSION_SHARES.names if key in condition}))
tables.write_table(pd.concat(frames, ignore_index=True), snakemake.output.shares, PROFESSION_SHARES)
