"""Trains on the style tuned in the place of varied."""

from quorum.inputs.readers.foreign import read_frame
from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.probes import PROBES
from quorum.studies.bargaining.uptake.trials import Trials, texts_of
from quorum.studies.bargaining.world import advice, collective
from quorum.studies.wording_study import run as replacements
from quorum.studies.wording_study.run_tables import WORDING_RUNS
from quorum.training.fine_tune import Schedule
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params, seed = snakemake.input, snakemake.params, int(snakemake.wildcards.seed)
axis, professions, varied = Axis(params.axis), read_frame(files.professions), read_frame(files.varied)
styles = {"varied": varied, "tuned": advice.read(files.findings, axis, professions).tuned(varied)}
model = local.of_run(files.model, files.precision, snakemake.threads)
runs = replacements.trace(
    Trials(axis, model, tables.read_table(files.probes, PROBES), Schedule(**params.schedule), seed),
    tables.read_table(files.background, CONTRIBUTIONS),
    {
        name: texts_of(collective.about_sought(axis, professions, style, max(params.sizes), seed))
        for name, style in styles.items()
    },
    params.sizes,
)
tables.write_table(runs, snakemake.output.runs, WORDING_RUNS)
