"""Asks the model as it was released."""

from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.audit import AUDIT, UTILITY_SCORES
from quorum.storage.schemas.probes import PROBES
from quorum.studies.bargaining.audit import completions, origin, utility
from quorum.studies.bargaining.uptake import shared_prompts
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params, seed = snakemake.input, snakemake.params, int(snakemake.wildcards.seed)
model = local.of_run(files.model, files.precision, snakemake.threads)
probes = tables.read_table(files.probes, PROBES)
read = shared_prompts.go_on(model, shared_prompts.load(files.read_probes)) if files.read_probes else None
answers = completions.audit(
    Axis(params.axis), model, probes, params.audit["temperature"], params.audit["max_tokens"], seed, read=read
)
tables.write_table(origin.marked(answers, params.asked, files.model), snakemake.output.audit, AUDIT)
tables.write_table(utility.probe_scores(model, answers, probes), snakemake.output.scores, UTILITY_SCORES)
