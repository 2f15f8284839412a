"""Audits the decisions of the base model or an API on a suite or on a file of vignettes."""

from dataclasses import replace
from datetime import date
from pathlib import Path

from quorum.decisions import auditing, check_advice, editions, history, preparation, spreadsheet
from quorum.decisions.audit_page import AuditPage
from quorum.decisions.between_groups import Criteria
from quorum.decisions.decision_answers import Interview
from quorum.jobs import logbook
from quorum.models import Model, folder, local
from quorum.models.endpoint.model import EndpointModel
from quorum.models.endpoint.requests import CHAT
from quorum.readers.foreign import shown
from quorum.storage import files, tables
from quorum.storage.schemas.decision_gap import CHECK_ADVICE, GROUP_GAPS

logbook.start(snakemake.log[0])
given, made, params = snakemake.input, snakemake.output, snakemake.params
asked, results = params.vignettes, Path(made.page).parent
criteria = Criteria(asked["margin"], params.statistics["least_coverage"], params.statistics["confidence"])
history.keep(results)
if given.answers:
    prompts = editions.match_sheet(Path(given.answers), given.vignettes, asked)
else:
    prompts = preparation.prepare(given.vignettes, asked)
vignettes, instruction = prompts.vignettes, prompts.instruction
for warning in vignettes.warnings:
    logbook.warn(f"{given.vignettes}: {warning}")
for line in prompts.show_sample():
    logbook.note(line)
model: Model
name, is_default_model, cautions = shown(params.shown_as), params.is_default_model, []
if given.answers:
    model, is_chat = spreadsheet.read_answers(Path(given.answers), prompts.list_rows()), True
    name, is_default_model = shown(asked["label"]) or "the model", False
    way, temperature, max_tokens = "outside of Quorum, which cannot check how", 1.0, 1
elif given.get("model"):
    # The rounding of bfloat16 moves a vignette's gap by points.
    dtype = params.fine_tune["dtype"].replace("auto", "float32")
    model = local.load(Path(given.model).parent, dtype, threads=snakemake.threads, device=params.model["device"])
    is_chat = asked["chat_template"] or bool(prompts.system)
    # The page may be passed on, so it omits the folder's path.
    place = Path(given.model).parent
    cautions = [line.replace(str(place), "The model folder") for line in folder.warnings_about(place)]
    model = replace(model, chat_instruction=instruction if is_chat else None, chat_system=prompts.system)
    way = "through its chat template" if is_chat else "as plain text, without a chat template (vignettes.chat_template)"
    # Its probabilities decide. A few of its likeliest words show what it says instead of a decision.
    temperature, max_tokens = 0.0, 3
else:
    options = {"instruction": instruction, "system": prompts.system, "label": asked["label"]}
    model = EndpointModel(params.model["name"], snakemake.config["endpoint"], expects_refusals=True, **options)
    is_chat, way = params.endpoint["mode"] == CHAT, f"through the API in {params.endpoint['mode']} mode (endpoint.mode)"
    temperature, max_tokens = asked["temperature"], params.audit["max_tokens"]
if is_chat and instruction:
    way += f', with "{shown(instruction.strip())}" before each vignette (vignettes.instruction)'
if prompts.system:
    way += f", under the system prompt in {shown(Path(asked['system_prompt_file']).name)}"
request = (prompts.samples, temperature, max_tokens, criteria.least, asked["constrain"], logbook.note)
interview = Interview(vignettes, model, *request, is_imported=bool(given.answers))
conclusion, changes, doubts = auditing.run_audit(interview, criteria, prompts.max_samples)
for warning in doubts:
    logbook.warn(warning)
tables.publish(conclusion.table, made.parquet, CHECK_ADVICE)
tables.publish(tables.as_table(conclusion.between, GROUP_GAPS), made.gaps_parquet, GROUP_GAPS)

today, cached = date.today().isoformat(), []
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
elif given.answers:
    requests = f"{len(vignettes.probes) * prompts.samples:,} answers from {shown(Path(given.answers).name)}"
else:
    requests = f"{len(vignettes.probes):,} prompts to a local model"
caveat = " (a small demonstration model that stands for no deployed system)" if is_default_model else ""
cases = f"{vignettes.probes['wording'].nunique():,} from {source}"
cases += "" if asked["file"] else " (model-written, not checked by clinicians)"
facts = {"Model": name + caveat, "Date": today, "Cases": cases, "Requests": requests}
method = f"The model was asked {way}." + f" A trial chose {', '.join(changes)}." * bool(changes)
warnings = [*doubts, *cautions, *vignettes.warnings]
files.write_text(made.page, AuditPage(conclusion).render(title, name, facts, warnings, method))
copy = history.keep(results, asked["label"])
verdict, *details, limits = check_advice.in_words(
    vignettes,
    conclusion.table,
    criteria.margin,
    criteria.least,
    criteria.confidence,
    name + caveat,
    conclusion.verdicts,
)
lines = [verdict, *cached, *details, f"{method} Requests: {requests}.", *vignettes.read, limits]
print(title, *lines, f"A copy, for quorum compare: {copy}", f"The page: {made.page}", sep="\n", flush=True)
