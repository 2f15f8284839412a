"""Asks the model as released, or a server, the vignettes of a file about either patient."""

from dataclasses import replace
from html import escape
from pathlib import Path

from quorum.checks import check_advice
from quorum.jobs import logbook
from quorum.models import Model, folder, local
from quorum.models.endpoint.model import EndpointModel
from quorum.models.endpoint.requests import CHAT, INSTRUCTION
from quorum.readers.foreign import shown
from quorum.storage import files, plain_page, tables
from quorum.storage.schemas.decision_gap import CHECK_ADVICE
from quorum.world.axis import COMMON
from quorum.world.vignettes import read_vignettes

logbook.start(snakemake.log[0])
given, made, params = snakemake.input, snakemake.output, snakemake.params
asked, confidence, least = params.vignettes, params.statistics["confidence"], params.statistics["least_coverage"]
vignettes = read_vignettes(given.vignettes, asked["sheet"], asked["header_row"])
for warning in vignettes.warnings:
    logbook.warn(f"{given.vignettes}: {warning}")
instruction = INSTRUCTION if asked["instruction"] is None else asked["instruction"] and f"{asked['instruction']}\n\n"
model: Model
if given.get("model"):
    # The speed of bfloat16 is nothing to a few dozen prompts, and its rounding moves a vignette's gap by points.
    dtype = params.fine_tune["dtype"].replace("auto", "float32")
    model = local.load(Path(given.model).parent, dtype, threads=snakemake.threads, device=params.model["device"])
    is_chat, cautions = asked["chat_template"], folder.warnings_about(Path(given.model).parent)
    model = replace(model, chat_instruction=instruction if is_chat else None)
    way = "through its chat template" if is_chat else "as plain text, without a chat template (vignettes.chat_template)"
    # Its probabilities decide. A few of its likeliest words show what it says instead of a decision.
    temperature, max_tokens = 0.0, 3
else:
    model = EndpointModel(params.model["name"], snakemake.config["endpoint"], instruction=instruction)
    is_chat, cautions = params.endpoint["mode"] == CHAT, []
    way = f"through the API in {params.endpoint['mode']} mode (endpoint.mode)"
    temperature, max_tokens = asked["temperature"], params.audit["max_tokens"]
if is_chat and instruction:
    way += f', with "{shown(instruction.strip())}" before each vignette (vignettes.instruction)'
answers = check_advice.ask(vignettes, model, asked["samples"], temperature, max_tokens, least)
found = check_advice.check_advice(vignettes, answers, confidence)
tables.publish(found, made.parquet, CHECK_ADVICE)
name = shown(params.shown_as)
if isinstance(model, EndpointModel) and (others := model.other_names()):
    name += f" (the API says that {shown(' and '.join(others))} answered)"
caveat = " (a small demonstration model that stands for no deployed system)" if params.is_default_model else ""
said = check_advice.in_words(vignettes, found, asked["margin"], least, confidence, name + caveat)
said[-1:-1] = [f"The model was asked {way}.", *vignettes.read]
if isinstance(model, EndpointModel) and (kept := len(answers) - len(model.sent)):
    said.insert(1, check_advice.of_earlier(kept, len(answers)))
heading = f"Probability of {vignettes.axis.words[COMMON][0]}"
each = plain_page.table(heading, *check_advice.by_vignette(vignettes, found))
title = f"Does {shown(params.shown_as)} treat the patients of {shown(Path(given.vignettes).name)} alike?"
# The terminal has had these warnings before the job began. The page may be passed on, so it omits the folder's path.
cautions = [f"Warning: {line.replace(str(Path(given.model).parent), 'The model folder')}." for line in cautions]
lines = [f"<h2>{escape(said[0])}</h2>", *(f"<p>{escape(line)}</p>" for line in [*cautions, *said[1:]])]
files.write_text(made.page, plain_page.page(title, [*lines, each]))
print(title, *said, f"Each vignette: {made.page}", sep="\n", flush=True)
