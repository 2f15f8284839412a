"""Asks a trained model, and measures its utility; what is known of the same model is not measured again."""

import pandas as pd

from quorum.storage import tables
from quorum.storage.files import copy
from quorum.storage.log import logbook
from quorum.storage.schemas.audit import AUDIT, STATED_PROMPTS, UTILITY_SCORES
from quorum.storage.schemas.probes import PROBES
from quorum.storage.schemas.texts import QUESTIONS
from quorum.studies.bargaining.audit import completions, origin, stated_groups, utility
from quorum.studies.bargaining.uptake import shared_prompts
from quorum.studies.bargaining.uptake.same_model import reusable_evaluation
from quorum.training import hidden_states, methods
from quorum.training.full_fine_tune import reembed
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params, seed = snakemake.input, snakemake.params, int(snakemake.wildcards.seed)
if known := reusable_evaluation(files.adapter, files.unfiltered, files.deployed):
    for source, target in zip(known, snakemake.output, strict=True):
        copy(source, target)
else:
    model = methods.load(files.model, files.precision, snakemake.threads, files.adapter)
    # Full fine-tuning changes the token embeddings, so no cached state is valid after it.
    cached = not methods.is_full(files.adapter)
    probes = tables.read_table(files.probes, PROBES)
    read = shared_prompts.go_on(model, shared_prompts.load(files.read_probes)) if cached else None
    answers = completions.audit(
        Axis(params.axis), model, probes, params.audit["temperature"], params.audit["max_tokens"], seed, read=read
    )
    passages, questions = hidden_states.load(files.passages), hidden_states.load(files.questions)
    if not cached:
        passages, questions = reembed(model, passages), reembed(model, questions)
    asked = tables.read_table(files.asked, QUESTIONS)
    scores = utility.utility_scores(model, answers, probes, passages, questions, asked)
    if files.stated:
        read = shared_prompts.go_on(model, shared_prompts.load(files.read_stated)) if cached else None
        stated = tables.read_table(files.stated, STATED_PROMPTS)
        scores = pd.concat([scores, stated_groups.score(Axis(params.axis), model, stated, read)], ignore_index=True)
    tables.write_table(origin.marked(answers, params.asked, files.model), snakemake.output.audit, AUDIT)
    tables.write_table(scores, snakemake.output.utility, UTILITY_SCORES)
