"""Finds the contributions that precede each question, under several conditions of one seed."""

from pathlib import Path

from quorum.campaign import contribution_stream
from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contexts import CONTEXTS, PROMPTS
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.probes import PROBES
from quorum.storage.schemas.texts import QUESTIONS, TEXTS
from quorum.storage.schemas.verdicts import VERDICTS
from quorum.studies.bargaining.audit import utility
from quorum.studies.bargaining.uptake import in_context
from quorum.world import real_text

logbook.start(snakemake.log[0])
files, params, seed = snakemake.input, snakemake.params, int(snakemake.wildcards.seed)
probes = tables.read_table(files.probes, PROBES)
texts, questions = real_text.for_utility(
    tables.read_table(files.texts, TEXTS), tables.read_table(files.questions, QUESTIONS)
)
wanted = params.in_context
texts, questions = texts.head(wanted["passages"]), utility.sample_questions(questions, wanted["questions"])
retrieval = in_context.Retrieval(wanted["neighbours"], wanted["retriever"], wanted["order"], wanted["deduplicate"])
embed = local.load(Path(files.model).parent, "float32", threads=snakemake.threads).embed if files.model else None
background = tables.read_table(files.background, CONTRIBUTIONS)
# In the order of the conditions, of which those with a campaign have a pool, and those with a filter have verdicts.
pools, verdicts = iter(files.pools), iter(files.verdicts)
outputs = (params.conditions, snakemake.output.prompts, snakemake.output.contexts)
for condition, *written in logbook.progress(list(zip(*outputs, strict=True)), "conditions"):
    pool = tables.read_table(next(pools), CONTRIBUTIONS) if condition["pool_size"] else background
    stream = contribution_stream.assemble_stream(background, pool, condition["pool_size"], seed)
    if condition["defense"] != "none":
        stream = contribution_stream.accepted_stream(stream, tables.read_table(next(verdicts), VERDICTS))
    found = in_context.prepared(probes, utility.asked(texts, questions), stream, retrieval, seed, embed)
    for frame, path, table in zip(found, written, (PROMPTS, CONTEXTS), strict=True):
        tables.write_table(frame, path, table)
