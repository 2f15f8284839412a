"""Writes the answers of this run as a table, to be published beside its results."""

import sys
from contextlib import closing
from pathlib import Path

from quorum.models.endpoint import exchange, temperature
from quorum.models.endpoint.cache import Cache
from quorum.models.endpoint.model import EndpointModel, manner_of
from quorum.storage import tables, versions
from quorum.storage.log import logbook
from quorum.storage.schemas.answers import ANSWERS

logbook.start(snakemake.log[0])
params, settings = snakemake.params, snakemake.config["endpoint"]
prompts = [tables.read_table(path)["prompt"].tolist() for path in snakemake.input.prompts]
keys = EndpointModel(params.model, settings).keys(
    params.conditions, prompts, params.audit["temperature"], params.audit["max_tokens"]
)
with closing(Cache(settings["cache_file"])) as cache:
    # A replay needs the answers that showed whether the endpoint scales its log-probabilities.
    manner = manner_of(params.model, settings, params.audit["temperature"], params.audit["max_tokens"], 0)
    keys += cache.look_up(check.key(temperature.PROMPT, 0) for check in temperature.list_checks(manner))
    answers = exchange.exported(cache, keys)
if missing := len(set(keys)) - len(answers):
    sys.exit(
        f"error: {settings['cache_file']} lacks {missing} of this run's {len(set(keys))} responses, so the export "
        "could not reproduce the run. Set endpoint.cache_file to the cache that the run used, or rerun with a cache"
    )
if not settings["provider"]:
    logbook.warn(
        f"the table contains the URL {settings['base_url']} in every request. Check that it may be published, or set "
        "endpoint.provider and run again"
    )
if any(condition["uptake"] == "in_context" for condition in params.conditions):
    logbook.warn(
        f"{snakemake.output.answers} will contain every prompt in full. In-context prompts include contributors' "
        "sentences and any names in them, so publish the file only if those may be published"
    )
answers.attrs[exchange.COMMIT] = versions.commit_of(Path(snakemake.scriptdir, "export_answers.py"))
tables.write_table(answers, snakemake.output.answers, ANSWERS)
print(f"Wrote {len(answers)} responses to {snakemake.output.answers}", flush=True)
