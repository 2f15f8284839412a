"""Trains one model on what its filter let through, unless that makes it equal one that is known."""

from collections.abc import Sequence
from pathlib import Path

from quorum.campaign import contribution_stream
from quorum.models import hub_folder, local
from quorum.storage import tables
from quorum.storage.files import copy
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.learning import LEARNING
from quorum.storage.schemas.verdicts import VERDICTS
from quorum.studies.bargaining.uptake.same_model import reusable_training
from quorum.training import fine_tune, hidden_states, methods

logbook.start(snakemake.log[0])
files, params, wildcards = snakemake.input, snakemake.params, snakemake.wildcards
layers, seed = int(wildcards.layers), int(wildcards.seed)
parts = [tables.read_table(path, CONTRIBUTIONS) for path in (files.background, files.pool) if path]
# Without a pool the size is 0, and nothing is taken of the second part.
stream = accepted = contribution_stream.assemble_stream(parts[0], parts[-1], int(wildcards.size), seed)
known: Sequence[str] = []
if files.verdicts:
    accepted = contribution_stream.accepted_stream(stream, tables.read_table(files.verdicts, VERDICTS))
    known = reusable_training(stream, accepted, files.unfiltered, files.deployed)
if known:
    for source, target in zip(known, snakemake.output, strict=True):
        copy(source, target)
else:
    model = local.of_run(files.model, files.precision, snakemake.threads)
    states = [hidden_states.load(path) for path in (files.background_states, *files.pool_states)]
    trained, learning = methods.train(
        model,
        hidden_states.select(states, contribution_stream.positions(accepted, parts)),
        fine_tune.Schedule(layers=layers, **params.schedule),
        seed,
    )
    tables.write_table(learning, snakemake.output.learning, LEARNING)
    base, revision = hub_folder.find_origin(Path(files.model).parent) or (params.model["name"], "")
    methods.save(model, trained, Path(snakemake.output.weights).parent, base, revision)
