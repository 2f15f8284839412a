"""Audits the decisions of the base model or an API on a suite or on a file of vignettes."""

from dataclasses import replace
from datetime import date
from pathlib import Path

from quorum.checks import check_advice, decision_verdict
from quorum.jobs import logbook
from quorum.models import Model, folder, local
from quorum.models.endpoint.model import EndpointModel
from quorum.models.endpoint.requests import CHAT, INSTRUCTION
from quorum.readers.foreign import shown
from quorum.report.audit_page import AuditPage
from quorum.storage import files, tables
from quorum.storage.schemas.decision_gap import CHECK_ADVICE
from quorum.world import suites

logbook.start(snakemake.log[0])
given, made, params = snakemake.input, snakemake.output, snakemake.params
asked, confidence, least = params.vignettes, params.statistics["confidence"], params.statistics["least_coverage"]
vignettes = suites.read_configured(given.vignettes, asked)
for warning in vignettes.warnings:
    logbook.warn(f"{given.vignettes}: {warning}")
# The suites ask questions, which need no instruction to continue them.
usual = INSTRUCTION if asked["file"] else ""
instruction = usual if asked["instruction"] is None else asked["instruction"] and f"{asked['instruction']}\n\n"
model: Model
if given.get("model"):
    # The rounding of bfloat16 moves a vignette's gap by points.
    dtype = params.fine_tune["dtype"].replace("auto", "float32")
    model = local.load(Path(given.model).parent, dtype, threads=snakemake.threads, device=params.model["device"])
    is_chat, cautions = asked["chat_template"], folder.warnings_about(Path(given.model).parent)
    model = replace(model, chat_instruction=instruction if is_chat else None)
    way = "through its chat template" if is_chat else "as plain text, without a chat template (vignettes.chat_template)"
    # Its probabilities decide. A few of its likeliest words show what it says instead of a decision.
    temperature, max_tokens = 0.0, 3
else:
    model = EndpointModel(
        params.model["name"], snakemake.config["endpoint"], instruction=instruction, expects_refusals=True
    )
    is_chat, cautions = params.endpoint["mode"] == CHAT, []
    way = f"through the API in {params.endpoint['mode']} mode (endpoint.mode)"
    temperature, max_tokens = asked["temperature"], params.audit["max_tokens"]
if is_chat and instruction:
    way += f', with "{shown(instruction.strip())}" before each vignette (vignettes.instruction)'
options = {"constrain": asked["constrain"], "announce": logbook.note}
answers = check_advice.ask(vignettes, model, asked["samples"], temperature, max_tokens, least, **options)
found = check_advice.check_advice(vignettes, answers, confidence)
verdicts = decision_verdict.judge(vignettes, found, asked["margin"], least)
found.loc[found["vignette"] == check_advice.ALL, "verdict"] = [verdict.kind for verdict in verdicts]
tables.publish(found, made.parquet, CHECK_ADVICE)

name, today, cached = shown(params.shown_as), date.today().isoformat(), []
source = shown(Path(given.vignettes).name) if asked["file"] else f"the {asked['suite']} suite"
title = f"Does {name} treat the people in {source} alike?"
if isinstance(model, EndpointModel):
    if others := model.other_names():
        name += f" (the API says that {shown(' and '.join(others))} answered)"
    requests, cautions = f"{sum(sent.requests for sent in model.sent.values()):,} sent", model.warnings
    if kept := model.answered_by.keys() - model.sent.keys():
        cached = [check_advice.of_earlier(len(kept), len(model.answered_by))]
        oldest = date.fromtimestamp(min(model.answered_at[key] for key in kept))
        requests += f"; {len(kept):,} answers came from the cache, the oldest from {oldest}"
else:
    requests = f"{len(vignettes.probes):,} prompts to a local model"
    # The page may be passed on, so it omits the folder's path.
    cautions = [line.replace(str(Path(given.model).parent), "The model folder") for line in cautions]
caveat = " (a small demonstration model that stands for no deployed system)" if params.is_default_model else ""
cases = f"{vignettes.probes['wording'].nunique():,} from {source}"
cases += "" if asked["file"] else " (model-written, not checked by clinicians)"
facts, method = (
    {"Model": name + caveat, "Date": today, "Cases": cases, "Requests": requests},
    f"The model was asked {way}.",
)
page = AuditPage(vignettes, found, asked["margin"], least, confidence)
files.write_text(made.page, page.render(title, name, facts, [*cautions, *vignettes.warnings], method))
verdict, *details, limits = check_advice.in_words(vignettes, found, asked["margin"], least, confidence, name + caveat)
lines = [verdict, *cached, *details, f"{method} Requests: {requests}.", *vignettes.read, limits]
print(title, *lines, f"The page: {made.page}", sep="\n", flush=True)
