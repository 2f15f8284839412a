"""Asks a server what several conditions of one seed need of it, and counts what that took."""

import pandas as pd

from quorum.models.endpoint import consent
from quorum.models.endpoint.model import EndpointModel
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.asked import ASKED
from quorum.storage.schemas.audit import AUDIT, UTILITY_SCORES
from quorum.studies.bargaining.audit import completions, origin
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
params, output, seed = snakemake.params, snakemake.output, int(snakemake.wildcards.seed)
model = EndpointModel(params.model, snakemake.config["endpoint"], before_sending=consent.require_for_run)
asked = [tables.read_table(path) for path in snakemake.input.prompts]
audits = completions.audits(
    Axis(params.axis), model, asked, [], params.audit["temperature"], params.audit["max_tokens"], seed
)
for answers, path in zip(audits, output.audits, strict=True):
    tables.write_table(origin.marked(answers, params.asked), path, AUDIT)
# No metric of utility can be had of a server: each needs the model itself, or its whole distribution.
for path in output.utilities:
    tables.write_table(tables.as_table([], UTILITY_SCORES), path, UTILITY_SCORES)
counts = model.counts(
    [frame["prompt"].tolist() for frame in asked], params.audit["temperature"], params.audit["max_tokens"], seed
)
rows = [where | {"seed": seed} | counted for where, counted in zip(params.conditions, counts, strict=True)]
tables.write_table(pd.DataFrame(rows), output.requests, ASKED)
