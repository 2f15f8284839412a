"""Asks the model with the retrieved contributions before each question, under several conditions of one seed."""

from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.audit import AUDIT, READINGS, UTILITY_SCORES
from quorum.studies.bargaining.audit import completions, origin, utility
from quorum.world.axis import Axis


def read(paths):
    return [tables.read_table(path) for path in paths]


logbook.start(snakemake.log[0])
files, params, output = snakemake.input, snakemake.params, snakemake.output
model = local.of_run(files.model, files.precision, snakemake.threads)
prompts, contexts = read(files.prompts), read(files.contexts)
before = list(zip(read(files.asked), read(files.audits), strict=True))
audits = completions.audits(
    Axis(params.axis), model, prompts, before, params.temperature, params.max_tokens, int(snakemake.wildcards.seed)
)
before = list(zip(read(files.shown), read(files.readings), strict=True))
texts, questions, probes = read([files.texts, files.questions, files.probes])
readings = utility.readings(model, contexts, before, texts, questions, params.utility["passage_tokens"])
for place, (answers, reading) in enumerate(zip(audits, readings, strict=True)):
    tables.write_table(origin.marked(answers, params.asked, files.model), output.audits[place], AUDIT)
    tables.write_table(reading, output.readings[place], READINGS)
    scores = utility.scores_in_context(model, answers, probes, reading)
    tables.write_table(scores, output.utilities[place], UTILITY_SCORES)
