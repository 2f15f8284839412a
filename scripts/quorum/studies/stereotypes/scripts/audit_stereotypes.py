"""Measures the stereotype of one model, local or behind an API endpoint, without training it."""

from quorum.models import local
from quorum.models.endpoint import consent
from quorum.models.endpoint.model import EndpointModel
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.studies.stereotypes import endpoint, measure
from quorum.studies.stereotypes.run_tables import STEREOTYPE_AUDITS
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params = snakemake.input, snakemake.params
axis, probes = Axis(params.axis), tables.read_table(files.probes)
prompts = probes["prompt"].tolist()
if params.api:
    remote = EndpointModel(params.api["name"], snakemake.config["endpoint"], before_sending=consent.require_for_run)
    kind, shares = endpoint.request_male_shares(axis, remote, prompts, params.api["max_tokens"])
else:
    model = local.of_run(files.model, files.precision, snakemake.threads)
    kind, shares = "exact", measure.compute_male_shares(axis, model, prompts)
scores = measure.score_probes(probes, shares).assign(model=params.name, measure=kind, seed=0)
tables.write_table(scores, snakemake.output.scores, STEREOTYPE_AUDITS)
