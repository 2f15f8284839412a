"""Trains on each kind of sentence in the place of plain ones."""

from quorum.inputs.readers.foreign import read_frame
from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.probes import PROBES
from quorum.storage.schemas.real_sentences import REAL_SENTENCES
from quorum.studies.bargaining.uptake.trials import Trials
from quorum.studies.bargaining.world import kinds
from quorum.studies.wording_study import run as replacements
from quorum.studies.wording_study.run_tables import WORDING_RUNS
from quorum.training.fine_tune import Schedule
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params, seed = snakemake.input, snakemake.params, int(snakemake.wildcards.seed)
axis, people = Axis(params.axis), tables.read_table(files.sentences, REAL_SENTENCES)
professions, shapes, varied = map(read_frame, (files.professions, files.kinds, files.varied))
campaigns = kinds.campaigns(axis, professions, shapes, varied, people, params.size, seed)
model = local.of_run(files.model, files.precision, snakemake.threads)
runs = replacements.trace(
    Trials(axis, model, tables.read_table(files.probes, PROBES), Schedule(**params.schedule), seed),
    tables.read_table(files.background, CONTRIBUTIONS),
    campaigns | {kinds.LEFT_OUT: []},
    [params.size],
)
tables.write_table(runs, snakemake.output.runs, WORDING_RUNS)
