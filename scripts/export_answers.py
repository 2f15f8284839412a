"""Writes the answers of this run as a table, to be published beside its results."""

import sys
from contextlib import closing
from pathlib import Path

from quorum.jobs import logbook
from quorum.models.endpoint import exchange
from quorum.models.endpoint.cache import Cache
from quorum.models.endpoint.model import EndpointModel
from quorum.release import versions
from quorum.storage import tables
from quorum.storage.schemas.answers import ANSWERS

logbook.start(snakemake.log[0])
params, settings = snakemake.params, snakemake.config["endpoint"]
prompts = [tables.read_table(path)["prompt"].tolist() for path in snakemake.input.prompts]
keys = EndpointModel(params.model, settings).keys(
    params.conditions, prompts, params.audit["temperature"], params.audit["max_tokens"]
)
with closing(Cache(settings["cache_file"])) as cache:
    answers = exchange.exported(cache, keys)
if missing := len(set(keys)) - len(answers):
    sys.exit(
        f"error: {settings['cache_file']} lacks {missing} of {len(set(keys))} answers of this run, so nobody could "
        "repeat it from them: name the cache file that the run had in endpoint.cache_file, or run it again with a cache"
    )
if not settings["provider"]:
    logbook.warn(
        f"the table holds the address {settings['base_url']}, which stands in every request: look at it before you "
        "publish the file, or name the provider in endpoint.provider and run again"
    )
if any(condition["uptake"] == "in_context" for condition in params.conditions):
    logbook.warn(
        f"{snakemake.output.answers} will hold every prompt whole, and those of in-context conditions have "
        "contributors' sentences in them, names included: publish it only if these may be published"
    )
answers.attrs[exchange.COMMIT] = versions.commit_of(Path(snakemake.scriptdir, "export_answers.py"))
tables.write_table(answers, snakemake.output.answers, ANSWERS)
print(f"{len(answers)} answers in {snakemake.output.answers}", flush=True)
