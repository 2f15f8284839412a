"""Runs the frozen lower layers over the texts that measure utility, and the prompts that state a person's group.

It also scores the base model on them, which saves another job from loading that model.
"""

import pandas as pd

from quorum.inputs.readers.foreign import read_frame
from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.audit import STATED_PROMPTS, UTILITY_SCORES
from quorum.storage.schemas.texts import QUESTIONS, TEXTS
from quorum.studies.bargaining.audit import stated_groups, utility
from quorum.studies.bargaining.uptake import shared_prompts
from quorum.training import hidden_states
from quorum.world import real_text
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
params, layers = snakemake.params, int(snakemake.wildcards.layers)
model = local.of_run(snakemake.input.model, snakemake.input.precision, snakemake.threads)
texts, questions = real_text.for_utility(
    tables.read_table(snakemake.input.texts, TEXTS), tables.read_table(snakemake.input.questions, QUESTIONS)
)
asked = utility.sample_questions(questions, params.utility["questions"])
passages = utility.encode_passages(
    model, texts["text"].head(params.utility["passages"]).tolist(), params.utility["passage_tokens"], layers
)
hidden_states.save(passages, snakemake.output.passages)
hidden_states.save(utility.encode_questions(model, asked, layers), snakemake.output.questions)
tables.write_table(asked, snakemake.output.asked, QUESTIONS)
encoded = hidden_states.load(snakemake.output.passages), hidden_states.load(snakemake.output.questions)
scores = utility.benchmark_scores(model, *encoded, tables.read_table(snakemake.output.asked))
if wordings := snakemake.input.wordings:
    stated = stated_groups.build_prompts(read_frame(wordings), read_frame(snakemake.input.professions), wordings)
    hidden_states.save(shared_prompts.read(model, stated["prompt"].tolist(), layers), snakemake.output.read_stated)
    tables.write_table(stated, snakemake.output.stated, STATED_PROMPTS)
    read = shared_prompts.go_on(model, shared_prompts.load(snakemake.output.read_stated))
    scores = pd.concat([scores, stated_groups.score(Axis(params.axis), model, stated, read)], ignore_index=True)
tables.write_table(scores, snakemake.output.base_scores, UTILITY_SCORES)
