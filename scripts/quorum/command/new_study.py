"""`quorum new`: a folder with a config.yaml, and a copy of the user's sentences if there are any."""

from __future__ import annotations

import json
import re
import shlex
import shutil
import sys
from pathlib import Path
from typing import Any

from quorum.campaign.limits import STEREOTYPE
from quorum.command.arguments import OWN
from quorum.command.checking import choose_text_column
from quorum.command.errors import fail
from quorum.storage.home import HOME
from quorum.storage.plain import escaped
from quorum.world.task import DEFAULT, PROFESSIONS, SETTINGS, SHIPPED, WORDINGS

TEMPLATE = """\
# In this folder, `quorum score FILE` tests your sentences against the model's own stereotype by profession.
# `quorum quick` tests them against an injected overall bias in a small study, and `quorum run` in the whole one.
# Keys that are not set here have their defaults.

goal: {goal} # what check, plan and monitor advise on: stereotype or share
collective:
  pool_file: {file} # your sentences, one per row
  pool_columns: {{{columns}}} # the sentence, and who wrote it (optional)
  sizes: auto
defense:
  at_size: auto
minority:
  on_request: true # the tabular study does not use your sentences; `quorum run minority` runs it

# world:
#   background_size: 1700 # sentences in the training corpus that name a man or a woman
#   share: 0.79 # the share of them that name a man
# seeds: [1] # faster than five seeds, but the intervals then omit the variation between runs
# axis: race # or age, income, triage, or a folder with a custom axis
"""
AUDIT_TEMPLATE = """\
# In this folder, `quorum check-decisions` audits a model on cases.csv. Edit its rows, or replace them with your own.
# The starter cases are model-written, and no clinician has checked them.

vignettes:
  file: cases.csv
  instruction: "" # the cases ask a question, so nothing is put before them
  # groups: # what replaces [patient]; by default, groups of gender, race, age and insurance
  #   - {attribute: housing, name: homeless, text: a homeless patient}
"""


def create_audit(folder: Path) -> str:
    """Create a folder with an editable copy of the clinical suite, and return what to do next."""
    cases = folder / "cases.csv"
    for path in (folder / OWN, cases):
        if path.exists():
            fail(f"{path} exists already; name another folder", 1)
    try:
        folder.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(HOME / "resources" / "suites" / "clinical.csv", cases)
        (folder / OWN).write_text(AUDIT_TEMPLATE, encoding="utf-8")
    except OSError as error:
        fail(f"the folder {folder} cannot be created ({error.strerror}); name another one", 1)
    following = f"Next: edit the cases, then cd {shlex.quote(str(folder))} && quorum check-decisions"
    return escaped(f"Created {cases} with model-written starter cases.\n{following}", but="\n")


def create_task(folder: Path, source: str = DEFAULT) -> str:
    """Create a folder with an editable copy of a shipped task, and return what to do next."""
    shipped = sorted(path.parent.name for path in SHIPPED.glob(f"*/{SETTINGS}"))
    if source not in shipped:
        fail(f"--task {source} is not a shipped task; name one of {', '.join(shipped)}, or copy your task's folder")
    names = (SETTINGS, PROFESSIONS, WORDINGS)
    for path in (folder / name for name in names):
        if path.exists():
            fail(f"{path} exists already; name another folder", 1)
    try:
        folder.mkdir(parents=True, exist_ok=True)
        for name in names:
            shutil.copyfile(SHIPPED / source / name, folder / name)
    except OSError as error:
        fail(f"the folder {folder} cannot be created ({error.strerror}); name another one", 1)
    option = shlex.quote(str(folder) if folder.is_absolute() else f"./{folder}")
    following = f"Next: edit them, then write a campaign: quorum compose ours.csv --task {option}"
    return escaped(f"Created {', '.join(names)} in {folder}, as a copy of the task {source}.\n{following}", but="\n")


def create(
    folder: Path,
    source: Path | None,
    text: str | None,
    agent: str | None,
    sheet: str = "",
    header_row: int = 0,
    goal: str = STEREOTYPE,
) -> str:
    """Create the study and return what to do next. A source that cannot be read creates nothing."""
    name = source.name if source else "mine.csv"
    copy = folder / name
    is_in_place = source is not None and copy.resolve() == source.resolve()
    for path in [folder / OWN, *([copy] if source and not is_in_place else [])]:
        if path.exists():
            fail(f"{path} exists already; name another folder", 1)
    columns: dict[str, Any] = {
        "text": text or "text",
        "agent": agent or "agent",
        "sheet": sheet,
        "header_row": header_row,
    }
    if source:
        columns["text"] = text or choose_text_column(source, columns)
        count = _count_sentences(source, columns)
    try:
        folder.mkdir(parents=True, exist_ok=True)
        if source and not is_in_place:
            shutil.copyfile(source, copy)
        chosen = ", ".join(f"{key}: {_quote(value)}" for key, value in columns.items() if value)
        (folder / OWN).write_text(TEMPLATE.format(file=_quote(name), columns=chosen, goal=goal), encoding="utf-8")
    except OSError as error:
        cause = "a file of that name exists" if isinstance(error, FileExistsError) else error.strerror
        fail(f"the folder {folder} cannot be created ({cause}); use: quorum new FOLDER --from FILE", 1)
    first = f"with {count:,} sentences from {source}" if source else f"without sentences: save them as {copy}"
    command = f"check {shlex.quote(f'./{name}' if name.startswith('-') else name)}" if goal == STEREOTYPE else "quick"
    following = f"Next: cd {shlex.quote(str(folder))} && quorum {command}"
    return escaped(f"Created {folder / OWN} {first}.\n{following}", but="\n")


def _quote(value: str | int) -> str:
    """Return the value as YAML. JSON leaves characters as they are that YAML forbids or takes for line breaks."""
    text = json.dumps(value, ensure_ascii=False)
    return re.sub("[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]", lambda found: f"\\u{ord(found[0]):04x}", text)


def _count_sentences(source: Path, columns: dict[str, Any]) -> int:
    """Return the number of rows, after saying what was read."""
    from quorum.campaign.submissions import read_checked
    from quorum.inputs.readers.submitted_files import SubmissionError

    if set(source.name) & set("{}<>"):
        fail(f"{source}: the workflow cannot read names with braces or angle brackets; rename the file", 1)
    try:
        found = read_checked(source, columns, lambda warning: print(escaped(f"warning: {warning}"), file=sys.stderr))
    except SubmissionError as error:
        fail(str(error), 1)
    print(*found.attrs["read"], sep="\n")
    return len(found)
