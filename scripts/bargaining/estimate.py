"""Prints and writes what a run is to send to the server, and what that costs."""

from quorum.models.endpoint import budget
from quorum.models.endpoint.model import EndpointModel
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.estimate import ESTIMATE

logbook.start(snakemake.log[0])
params = snakemake.params
model = EndpointModel(params.model, snakemake.config["endpoint"])
prompts = [tables.read_table(path)["prompt"].tolist() for path in snakemake.input.prompts]
estimate = model.estimate(params.conditions, prompts, params.audit["temperature"], params.audit["max_tokens"])
tables.publish(estimate, snakemake.output.parquet, ESTIMATE)
print(budget.in_words(estimate), flush=True)
