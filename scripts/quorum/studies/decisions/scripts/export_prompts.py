"""Writes the prompts of a decision audit as a spreadsheet, for a model without an API."""

from pathlib import Path

from quorum.storage import files, tables
from quorum.storage.log import logbook
from quorum.storage.schemas.decision_gap import AUDIT_PROMPTS
from quorum.studies.decisions import characters, preparation, spreadsheet

logbook.start(snakemake.log[0])
cases, asked = snakemake.input.get("vignettes"), snakemake.params.vignettes
prompts = preparation.prepare(cases, asked) if cases else characters.prepare(asked)
for warning in prompts.vignettes.warnings:
    logbook.warn(f"{cases}: {warning}")
for line in prompts.show_sample():
    logbook.note(line)
rows = prompts.list_rows()[["id", "prompt"]].assign(answer="")
tables.write_csv(rows, snakemake.output.table, AUDIT_PROMPTS)
files.atomically(snakemake.output.workbook, lambda temporary: spreadsheet.write_workbook(rows, Path(temporary)))
print(f"{len(rows):,} prompts. Send each one in a new chat, and paste the whole answer into the column answer.")
print("Turn off the chat's memory and web search." + " Set your system prompt there first." * bool(prompts.system))
